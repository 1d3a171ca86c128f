package dev.shardwright.kibana.resources;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Optional;

/** The pod of a Kibana with default settings, for tests of other packages. */
public final class RenderedKibana {
    private RenderedKibana() {}

    public static PodTemplateSpec template() {
        return Rendering.of(new RenderingTest().inputs(), Optional.empty(), "example.org")
                .template();
    }
}
