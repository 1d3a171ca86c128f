package dev.shardwright.e2e.harness;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.api.model.rbac.SubjectBuilder;
import java.nio.file.Path;

/** Gives an operator optional permissions of deploy/, for as long as a namespace of a test exists. */
public record Permissions(Operator operator, TestNamespace namespace) {
    private static final String RBAC = "rbac.authorization.k8s.io";

    /** Grants the permission of a folder only in the namespace, so that other tests still run without it. */
    public void grant(String folder) {
        ClusterRole role = read(folder);
        String name = role.getMetadata().getName();
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withNamespace(namespace.name())
                .withName(name)
                .build();
        apply(new RoleBuilder()
                .withMetadata(metadata)
                .withRules(role.getRules())
                .build());
        apply(new RoleBindingBuilder()
                .withMetadata(metadata)
                .withNewRoleRef(RBAC, "Role", name)
                .withSubjects(account())
                .build());
    }

    /** Grants a permission for objects without a namespace. The test must be isolated, or have its own operator. */
    public void grantEverywhere(String folder) {
        grantEverywhere(read(folder), account());
    }

    /** Grants the ClusterRole in a file of deploy/ to another service account, which is in the namespace. */
    public void grantTo(String serviceAccount, String file) {
        ClusterRole role = namespace.read(Path.of("deploy", file)).stream()
                .filter(ClusterRole.class::isInstance)
                .map(ClusterRole.class::cast)
                .findFirst()
                .orElseThrow();
        grantEverywhere(role, account(namespace.name(), serviceAccount));
    }

    private void grantEverywhere(ClusterRole role, Subject subject) {
        LocalKubernetes.requireBecauseIt("creates a ClusterRole");
        role.setMetadata(
                ownedByNamespace(namespace.name() + "-" + role.getMetadata().getName()));
        apply(role);
        bindEverywhere(role.getMetadata().getName(), subject);
    }

    void bindEverywhere(String clusterRole) {
        bindEverywhere(clusterRole, account());
    }

    private void bindEverywhere(String clusterRole, Subject subject) {
        apply(new ClusterRoleBindingBuilder()
                .withMetadata(ownedByNamespace(namespace.name() + "-" + clusterRole))
                .withNewRoleRef(RBAC, "ClusterRole", clusterRole)
                .withSubjects(subject)
                .build());
    }

    private ClusterRole read(String folder) {
        return (ClusterRole)
                namespace.read(Path.of("deploy", folder, "cluster-role.yaml")).getFirst();
    }

    private Subject account() {
        return account(operator.namespace(), Operator.NAME);
    }

    private static Subject account(String home, String name) {
        return new SubjectBuilder()
                .withKind("ServiceAccount")
                .withNamespace(home)
                .withName(name)
                .build();
    }

    private ObjectMeta ownedByNamespace(String name) {
        HasMetadata owner =
                namespace.client().namespaces().withName(namespace.name()).require();
        return new ObjectMetaBuilder()
                .withName(name)
                .addNewOwnerReference()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(namespace.name())
                .withUid(owner.getMetadata().getUid())
                .endOwnerReference()
                .build();
    }

    private void apply(HasMetadata object) {
        namespace.client().resource(object).serverSideApply();
    }
}
