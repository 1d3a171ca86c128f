package dev.shardwright.simulation.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Receives each write of the operator just before it takes effect. */
public interface OperatorWrites {

    /** An object is created or updated. */
    void applies(Optional<? extends HasMetadata> before, HasMetadata wanted);

    /** Labels or annotations of an object are changed. */
    void patches(HasMetadata object);

    /** An object is deleted, with its dependents unless they are orphaned. */
    void deletes(HasMetadata object, boolean leavesChildren);
}
