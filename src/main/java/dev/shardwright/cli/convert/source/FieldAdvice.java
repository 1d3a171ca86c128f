package dev.shardwright.cli.convert.source;

import dev.shardwright.base.kubernetes.Labels;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What to do about a field that no mapping has used, and the parts of warnings that a takeover recognizes. */
public final class FieldAdvice {
    public static final String NEW_PASSWORD = "the user elastic gets a new password";
    public static final String ISSUED_HTTP_CERTIFICATE = "the operator issues the HTTP certificate";
    public static final String SECURITY_OFF = "security is off in this cluster";

    private static final String UNKNOWN = "has no counterpart, or is unknown. Check its spelling, and look for a field"
            + " with the same purpose in docs/reference.md";

    private record Advice(Pattern field, String text) {
        Advice(String field, String text) {
            this(Pattern.compile("(" + field + ")([.\\[].*)?"), text);
        }
    }

    private static final List<Advice> KNOWN = List.of(
            new Advice(
                    "spec.remoteClusters",
                    "the operator connects no clusters. Set cluster.remote.<name> in config, and add the certificate"
                            + " authority of the other cluster to transport.trustedCAs"),
            new Advice(
                    "spec.remoteClusterServer",
                    "the port for cross-cluster API keys is not opened. Let the clusters connect on the transport port"
                            + " with transport.trustedCAs"),
            new Advice(
                    "spec.monitoring",
                    "the operator adds no Beats. Use its metrics for Prometheus, or add a sidecar to podTemplate"),
            new Advice(
                    "spec.serviceAccountName",
                    "ECK uses it only for references to other namespaces, which do not exist here. Remove it"),
            new Advice("spec.revisionHistoryLimit", "the operator decides which revisions it keeps. Remove it"),
            new Advice(
                    "spec.(packageRegistryRef|enterpriseSearchRef)",
                    "the operator does not run this program. Put its address into config"),
            new Advice(
                    "spec.elasticsearchRef.serviceName",
                    "Kibana uses the Service <cluster>-http. Choose its nodes with http.service.pools of the cluster"),
            new Advice(
                    "spec.elasticsearchRef.clientCertificateSecretName",
                    "mount the certificate in podTemplate, and set elasticsearch.ssl.certificate and"
                            + " elasticsearch.ssl.key in config"),
            new Advice(
                    "spec.transport.service",
                    "the operator has no such Service. Create your own for port 9300, with the selector "
                            + Labels.CLUSTER),
            new Advice(
                    "spec.transport.tls",
                    "all nodes share one transport certificate, and check no names in it. For your own, use"
                            + " transport.tls.secretName. For your own authority, use certificates.authoritySecretName or"
                            + " transport.trustedCAs"),
            new Advice(
                    ".*volumeClaimTemplates\\[.*\\].spec",
                    "storage has only a size and classes, and claims are ReadWriteOnce. Choose volumes with a"
                            + " StorageClass, and fill them with a Restore"),
            new Advice("spec.minReadySeconds", "a Kibana has no such field: its pods count as soon as they are ready"),
            new Advice(
                    "spec.(updateStrategy|ordinals)",
                    "the operator numbers and restarts nodes by its own rules. Limit restarts with update.maxUnavailable"),
            new Advice(
                    "spec.persistentVolumeClaimRetentionPolicy",
                    "claims stay when a pool gets smaller. Delete those that you do not need"));

    private FieldAdvice() {}

    static void explain(Field field) {
        Optional<String> advice = KNOWN.stream()
                .filter(known -> known.field().matcher(field.path()).matches())
                .map(Advice::text)
                .findFirst();
        boolean group =
                advice.isEmpty() && field.peek().isObject() && field.path().matches("spec(.(transport|http|auth))?");
        if (group) {
            field.entries().stream().filter(Field::hasContent).forEach(FieldAdvice::explain);
        } else {
            field.refuse(advice.orElse(UNKNOWN));
        }
    }
}
