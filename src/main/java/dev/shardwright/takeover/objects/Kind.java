package dev.shardwright.takeover.objects;

import dev.shardwright.kubernetes.Names;

/** The kinds of Kubernetes objects that a takeover reads. */
public enum Kind {
    // In the order in which they are read: an object comes before those that its controller creates.
    CONFIG_MAP("v1", "ConfigMap", "configmaps"),
    CLUSTER(Names.GROUP + "/v1alpha1", "ElasticCluster", "elasticclusters"),
    STATEFUL_SET("apps/v1", "StatefulSet", "statefulsets"),
    ECK("elasticsearch.k8s.elastic.co/v1", "Elasticsearch", "elasticsearches"),
    POD("v1", "Pod", "pods"),
    CLAIM("v1", "PersistentVolumeClaim", "persistentvolumeclaims"),
    SERVICE("v1", "Service", "services"),
    SECRET("v1", "Secret", "secrets"),
    SERVICE_ACCOUNT("v1", "ServiceAccount", "serviceaccounts"),
    AUTOSCALER("autoscaling/v2", "HorizontalPodAutoscaler", "horizontalpodautoscalers"),
    NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies"),
    QUOTA("v1", "ResourceQuota", "resourcequotas"),
    VOLUME("v1", "PersistentVolume", "persistentvolumes");

    private final String apiVersion;
    private final String title;
    private final String plural;

    Kind(String apiVersion, String title, String plural) {
        this.apiVersion = apiVersion;
        this.title = title;
        this.plural = plural;
    }

    public String apiVersion() {
        return apiVersion;
    }

    public String group() {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    public String plural() {
        return plural;
    }

    @Override
    public String toString() {
        return title;
    }
}
