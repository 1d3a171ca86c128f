package dev.shardwright.takeover.access;

import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import java.util.List;
import java.util.Optional;

/** The API server, with the user's rights, for one namespace. Each method can throw a {@link KubernetesFailure}. */
public interface Kubernetes {
    String namespace();

    /** Empty if the kind is not installed. */
    List<KubeObject> list(Kind kind);

    Optional<KubeObject> get(Kind kind, String name);

    /** Creates an object that has no resourceVersion. Replaces another one only if it still has that version. */
    void write(KubeObject object);

    /** Checks the creation of an object, and stores nothing. */
    void tryCreate(KubeObject object);

    /** Deletes an object only if it still has this UID and version. */
    void delete(KubeObject object);

    /** @param resource for example pods or pods/portforward */
    boolean may(String verb, Kind kind, String resource);

    /** Whether a replica of the operator holds its lease; empty if the user may not see that. */
    Optional<Boolean> hasOperator();
}
