package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** One snapshot, taken once. */
@JsonClassDescription("Takes a snapshot, once. Succeeded: the snapshot contains all shards, and the documents of"
        + " each index were counted, so that a Restore can compare them.")
@Group("shardwright.dev")
@Version("v1alpha1")
@Plural("snapshots")
@ShortNames("essnap")
@Categories("shardwright")
@AdditionalPrinterColumn(name = "Repository", jsonPath = ".spec.repositoryRef.name")
@AdditionalPrinterColumn(name = "State", jsonPath = ".status.conditions[?(@.type=='Succeeded')].reason")
@AdditionalPrinterColumn(name = "Percent", jsonPath = ".status.percent", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Indices", jsonPath = ".status.indices", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Documents",
        jsonPath = ".status.documents",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Duration", jsonPath = ".status.duration")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "Problem", jsonPath = ".status.conditions[?(@.type=='Trusted')].reason")
@AdditionalPrinterColumn(name = "Waiting for", jsonPath = ".status.waitingFor", priority = 1)
public class Snapshot extends CustomResource<SnapshotSpec, SnapshotStatus> implements Namespaced {
    /** Whether it has ended, successfully or not. */
    public boolean hasFinished() {
        return getStatus() != null && getStatus().finishedAt() != null;
    }
}
