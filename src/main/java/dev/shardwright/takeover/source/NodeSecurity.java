package dev.shardwright.takeover.source;

import dev.shardwright.takeover.objects.DataKey;
import dev.shardwright.takeover.objects.Metadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The TLS settings and the users of old nodes. Elasticsearch hides them in its API, so they come from the pod template. */
public record NodeSecurity(NodeSet set) {
    private static final String HTTP = "xpack.security.http.ssl.";
    private static final String TRANSPORT = "xpack.security.transport.ssl.";

    public boolean isEnabled() {
        return switch (set.kind()) {
            case ECK -> true;
            case BITNAMI -> isTrue(set.variable("ELASTICSEARCH_ENABLE_SECURITY"));
            case ELASTIC_CHART ->
                isTrue(set.setting("xpack.security.enabled")
                        .or(() -> Optional.of(String.valueOf(
                                !"7".equals(Metadata.annotations(set.statefulSet()).get("esMajorVersion"))))));
        };
    }

    public boolean hasHttpTls() {
        return isEnabled()
                && isTrue(isBitnami() ? set.variable("ELASTICSEARCH_ENABLE_REST_TLS") : set.setting(HTTP + "enabled"));
    }

    public boolean hasTransportTls() {
        return isEnabled() && (isBitnami() || isTrue(set.setting(TRANSPORT + "enabled")));
    }

    /** Whether nodes compare the certificate of another node with its address. */
    public boolean verifiesNodeNames() {
        return (isBitnami()
                        ? set.variable("ELASTICSEARCH_TLS_VERIFICATION_MODE")
                        : set.setting(TRANSPORT + "verification_mode"))
                .orElse("full")
                .equals("full");
    }

    /** Returns the paths of the PEM files with the authorities for transport. */
    public List<String> transportAuthorities() {
        return paths(TRANSPORT + "certificate_authorities", "ca.crt");
    }

    public Optional<String> httpCertificate() {
        return text(paths(HTTP + "certificate", "tls.crt"));
    }

    public Optional<String> httpKey() {
        return text(paths(HTTP + "key", "tls.key"));
    }

    public Optional<String> httpAuthority() {
        return text(paths(HTTP + "certificate_authorities", "ca.crt"));
    }

    /** Returns the password of the user elastic, as the old owner has stored it. */
    public Optional<String> password() {
        return switch (set.kind()) {
            case ECK -> DataKey.ofSecret(eckName() + "-es-elastic-user", "elastic").text(set.namespace());
            case ELASTIC_CHART -> fromVariable("ELASTIC_PASSWORD");
            case BITNAMI -> fromVariable("ELASTICSEARCH_PASSWORD");
        };
    }

    /** Returns a file of the file realm, such as users, or an empty text. */
    public String realmFile(String name) {
        Optional<DataKey> key = set.kind() == SourceKind.ECK
                ? Optional.of(DataKey.ofSecret(eckName() + "-es-xpack-file-realm", name))
                : set.file(name);
        return key.flatMap(found -> found.text(set.namespace())).orElse("");
    }

    private String eckName() {
        return Metadata.labels(set.statefulSet()).get("elasticsearch.k8s.elastic.co/cluster-name");
    }

    private Optional<String> fromVariable(String name) {
        return set.variable(name)
                .or(() -> text(set.variable(name + "_FILE").stream().toList()));
    }

    private List<String> paths(String setting, String fileOfBitnami) {
        if (isBitnami()) {
            return isTrue(set.variable("ELASTICSEARCH_TLS_USE_PEM")) ? List.of("certs/" + fileOfBitnami) : List.of();
        }
        return set.setting(setting).stream()
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .toList();
    }

    private Optional<String> text(List<String> paths) {
        return paths.stream()
                .findFirst()
                .flatMap(set::file)
                .flatMap(key -> key.text(set.namespace()))
                .filter(text -> !text.isBlank());
    }

    private boolean isBitnami() {
        return set.kind() == SourceKind.BITNAMI;
    }

    private static boolean isTrue(Optional<String> value) {
        return value.filter(Set.of("true", "yes")::contains).isPresent();
    }
}
