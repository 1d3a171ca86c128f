package dev.shardwright.migration.documents.worker;

import java.util.function.Consumer;

/** What all parts of the work on one order use. */
record CopyContext(
        int order,
        PatientCluster source,
        PatientCluster target,
        ControlDocuments control,
        Share share,
        Tally tally,
        Workers workers,
        ReadRate rate,
        Pauses pauses,
        Consumer<String> log) {}
