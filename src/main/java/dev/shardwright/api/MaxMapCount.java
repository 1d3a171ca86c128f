package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** How vm.max_map_count gets the value that Elasticsearch needs. A field that the spec does not have is null. */
public record MaxMapCount(
        @Reported
        @JsonPropertyDescription("InitContainer: a privileged init container raises the value on the"
                + " host. AssumeConfigured: the value is already set on the hosts; on a host with a lower value"
                + " the node does not start, and the status names the host. DisableMmap: Elasticsearch does not"
                + " use memory mapping, which is slower. Default: as InitContainer if the namespace allows that."
                + " Otherwise the pods have no privilege, and each uses memory mapping if its host has 262144.")
        Mode mode,

        @Reported
        @Min(65530)
        @Max(2147483647L)
        @JsonPropertyDescription("The lowest value that a host must have. A higher value is not changed. Default: "
                + MaxMapCount.RECOMMENDED + " for the init container, and " + MaxMapCount.NEEDED
                + " with AssumeConfigured.")
        Integer value) {

    /** With less, Elasticsearch does not start with memory mapping. */
    public static final int NEEDED = 262_144;

    /** What Elastic recommends. */
    public static final int RECOMMENDED = 1_048_576;

    /** How the kernel setting is made. */
    public enum Mode {
        InitContainer,
        AssumeConfigured,
        DisableMmap
    }

    /** Whether pods get the init container. Without a mode, they lose it if the namespace refuses it. */
    public boolean raises() {
        return mode == null || mode == Mode.InitContainer;
    }

    /** The value that the init container sets, or that a host must have. */
    public int lowest() {
        return value != null ? value : raises() ? RECOMMENDED : NEEDED;
    }
}
