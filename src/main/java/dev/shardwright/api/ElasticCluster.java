package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** An Elasticsearch cluster. */
@JsonClassDescription("An Elasticsearch cluster.")
@Group("shardwright.dev")
@Version("v1alpha1")
@Plural("elasticclusters")
@ShortNames("esc")
@Categories("shardwright")
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
        message = "metadata.name must begin with a letter and contain only lower-case letters, digits and -:"
                + " Services are named after the cluster")
@ValidationRule(
        value = "self.spec.nodePools.all(p, size(self.metadata.name) + 1 + size(p.name) <= 52)",
        message = "metadata.name and nodePools[].name are too long together: <cluster>-<pool> can have at most 52"
                + " characters; shorten one of the two names",
        fieldPath = ".spec.nodePools")
@ValidationRule(
        value = ElasticCluster.VERSION_KEPT + " || int(oldSelf.status.version.split('.')[0]) * 10000"
                + " + int(oldSelf.status.version.split('.')[1]) * 100 + int(oldSelf.status.version.split('.')[2])"
                + " <= int(self.spec.version.split('.')[0]) * 10000"
                + " + int(self.spec.version.split('.')[1]) * 100 + int(self.spec.version.split('.')[2])",
        messageExpression =
                "'spec.version cannot be lowered to ' + self.spec.version + ': nodes run ' + oldSelf.status.version"
                        + " + ', and earlier versions cannot read its data; use ' + oldSelf.status.version + ' or"
                        + " later, or restore a snapshot into a new cluster' + " + ElasticCluster.WAY_BACK,
        message = "spec.version cannot be lowered: earlier versions cannot read the data; keep the version that runs,"
                + " or restore a snapshot into a new cluster",
        fieldPath = ".spec.version")
@ValidationRule(
        value = ElasticCluster.VERSION_KEPT + " || !self.spec.version.startsWith('9.')"
                + " || oldSelf.status.version.startsWith('9.') || oldSelf.status.version.startsWith('8.19.')"
                + " || (oldSelf.status.version.startsWith('8.18.') && self.spec.version.startsWith('9.0.'))",
        messageExpression = "'spec.version cannot be upgraded from ' + oldSelf.status.version + ' to ' +"
                + " self.spec.version + ' directly: upgrade to 8.19 first, then to the newest 9.x'",
        message = "spec.version cannot be upgraded to 9 directly: upgrade to 8.19 first",
        fieldPath = ".spec.version")
@ValidationRule(
        value = ElasticCluster.NOT_FOLLOWED + " || self.spec.nodePools.all(p, oldSelf.spec.nodePools.all(o,"
                + " o.name != p.name || ((!('master' in o.roles) || ('master' in p.roles"
                + " && (!('voting_only' in p.roles) || 'voting_only' in o.roles)))"
                + " && (!o.roles.exists(r, r.startsWith('data')) || p.roles.exists(r, r.startsWith('data'))))))",
        message = "nodePools[].roles: a pool cannot lose the role master or its last data role, and cannot become"
                + " voting_only: add a pool with the new roles under another name, then remove this one;"
                + " its shards are moved first",
        fieldPath = ".spec.nodePools")
@ValidationRule(
        value = "(has(self.spec.http) && has(self.spec.http.tls) && has(self.spec.http.tls.disabled)"
                + " && self.spec.http.tls.disabled) == (has(oldSelf.spec.http) && has(oldSelf.spec.http.tls)"
                + " && has(oldSelf.spec.http.tls.disabled) && oldSelf.spec.http.tls.disabled)"
                + " || !has(oldSelf.status) || !has(oldSelf.status.plan)"
                + " || oldSelf.status.plan.all(n, has(n.state) && n.state == 'Absent')",
        message =
                "http.tls.disabled can change only while no node runs: set hibernate: true, change it when all nodes have"
                        + " stopped, then set hibernate: false. If the cluster has not formed yet, delete this resource and"
                        + " apply it again",
        fieldPath = ".spec.http.tls.disabled")
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.conditions[?(@.type=='Ready')].status")
@AdditionalPrinterColumn(name = "Health", jsonPath = ".status.health")
@AdditionalPrinterColumn(name = "Nodes", jsonPath = ".status.nodes")
@AdditionalPrinterColumn(name = "Version", jsonPath = ".status.version")
@AdditionalPrinterColumn(name = "State", jsonPath = ".status.verdict.state")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "UUID", jsonPath = ".status.clusterUUID", priority = 1)
@AdditionalPrinterColumn(name = "Recovery", jsonPath = ".status.recoveryPoint.outcome", priority = 1)
@AdditionalPrinterColumn(name = "Snapshot", jsonPath = ".status.recoveryPoint.snapshot", priority = 1)
@AdditionalPrinterColumn(
        name = "Snapshot age",
        jsonPath = ".status.recoveryPoint.startedAt",
        type = AdditionalPrinterColumn.Type.DATE,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Missing",
        jsonPath = ".status.recoveryPoint.missing.count",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(name = "Overdue at", jsonPath = ".status.recoveryPoint.overdueAt", priority = 1)
@AdditionalPrinterColumn(name = "Waiting for", jsonPath = ".status.waitingFor", priority = 1)
@AdditionalPrinterColumn(name = "Cause", jsonPath = ".status.verdict.cause", priority = 1)
public class ElasticCluster extends CustomResource<ElasticClusterSpec, ElasticClusterStatus> implements Namespaced {
    private static final String SNAPSHOT = "oldSelf.status.upgradeSnapshot";

    /**
     * The CEL expression for the end of the message that refuses a downgrade. It names the snapshot from before the
     * upgrade, if one was taken, and the docs on how to go back.
     */
    static final String WAY_BACK = "(has(" + SNAPSHOT + ") && " + SNAPSHOT + ".state == 'Taken' ? '. Snapshot ' + "
            + SNAPSHOT + ".snapshot + ' in SnapshotRepository ' + " + SNAPSHOT + ".repository + ' has the data of ' + "
            + SNAPSHOT + ".from + ' from ' + " + SNAPSHOT + ".startedAt + (has(" + SNAPSHOT
            + ".schedule) ? ', as far as your schedule saves it' : '') + (has(" + SNAPSHOT
            + ".message) ? '. It may not be usable: see status.upgradeSnapshot.message' : '') : '')"
            + " + '. See docs/upgrade-elasticsearch.md#go-back-to-the-earlier-version"
            + " and, for the Snapshots of all upgrades, kubectl get essnap -l shardwright.dev/before-upgrade-of'";

    /** The setting cluster.name of the nodes. Kubernetes objects are named after the resource, and not after this. */
    public String clusterName() {
        return getSpec().clusterName() != null
                ? getSpec().clusterName()
                : getMetadata().getName();
    }

    /** This cluster if it has this instance of the spec, otherwise a copy. */
    @SuppressWarnings("ReferenceEquality") // Equal specs can differ in the notation of quantities.
    public ElasticCluster withSpec(ElasticClusterSpec other) {
        if (other == getSpec()) {
            return this;
        }
        ElasticCluster copy = new ElasticCluster();
        copy.setMetadata(getMetadata());
        copy.setStatus(getStatus());
        copy.setSpec(other);
        return copy;
    }

    // Both rules for the version start with the cases in which there is nothing to compare. They compare with the
    // running version: it may be lower than the previous one in the spec, and then returning to it is no downgrade.
    static final String VERSION_KEPT = "self.spec.version == oldSelf.spec.version"
            + " || !has(oldSelf.status) || !has(oldSelf.status.version)"
            + " || !oldSelf.status.version.matches('" + ElasticClusterSpec.SUPPORTED_VERSIONS + "')"
            + " || !self.spec.version.matches('" + ElasticClusterSpec.SUPPORTED_VERSIONS + "')";

    // The rule for roles starts with this: no node runs, or the spec was not applied yet. Then the change removes no
    // role from a node.
    static final String NOT_FOLLOWED = "!has(oldSelf.status) || !has(oldSelf.status.clusterUUID)"
            + " || (has(oldSelf.spec.paused) && oldSelf.spec.paused) || !has(oldSelf.status.conditions)"
            + " || !oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'False')";
}
