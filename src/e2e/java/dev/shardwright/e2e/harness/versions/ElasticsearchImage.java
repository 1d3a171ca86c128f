package dev.shardwright.e2e.harness.versions;

import java.util.Objects;

/** The kinds of images that the nodes can have under the official name. */
public enum ElasticsearchImage {
    /** Built by dev/images. Our plugins stand in for Elastic's modules. */
    TEST,

    /** A ready-made image with some of Elastic's modules, and without our plugins. Nothing can be downloaded. */
    MODULES,

    /** Pulled from Elastic's registry, as are the images of Kibana and Filebeat. */
    OFFICIAL;

    private static final String VARIABLE = "E2E_ELASTICSEARCH_IMAGE";

    /** The scripts in dev/ set the variable. */
    public static final ElasticsearchImage IN_USE = named(Objects.requireNonNullElse(System.getenv(VARIABLE), ""));

    /** Whether Elastic's own modules answer in this run, and not our plugins. */
    public static boolean hasRealModules() {
        return IN_USE != TEST;
    }

    /** Whether the nodes pull the official images, and can download plugins and databases. */
    public static boolean isOfficial() {
        return IN_USE == OFFICIAL;
    }

    private static ElasticsearchImage named(String name) {
        return switch (name) {
            case "", "test" -> TEST;
            case "modules" -> MODULES;
            case "official" -> OFFICIAL;
            default ->
                throw new IllegalArgumentException(VARIABLE + " is '" + name + "': use test, modules or official");
        };
    }
}
