package dev.shardwright.kibana.plan;

import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.kubernetes.ElasticVersion;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of Kibana that users cannot set, each with what to use instead. Kibana itself refuses settings that it does
 * not know, and then it does not start. The settings that a new major version has removed are known here, so that an upgrade
 * does not stop Kibana.
 */
public final class SettingsRule {
    private static final SortedMap<String, String> OWNED = new TreeMap<>();
    private static final SortedMap<String, String> REMOVED_IN_8 = new TreeMap<>();
    private static final String USER =
            "the operator creates the user; for an external cluster, use credentialsSecretName";
    private static final String KEYS = "use encryptionKeysSecretName";
    private static final String LOGGING = "use logging.appenders, logging.loggers and logging.root";

    static {
        OWNED.put("server.port", "it is 5601");
        OWNED.put("server.basePath", "use basePath");
        OWNED.put("server.rewriteBasePath", "use basePath");
        OWNED.put("server.publicBaseUrl", "use publicBaseUrl");
        OWNED.put("server.ssl.enabled", "use http.tls");
        OWNED.put("server.ssl.certificate", "use http.tls.secretName");
        OWNED.put("server.ssl.key", "use http.tls.secretName");
        OWNED.put("server.ssl.keystore", "use http.tls.secretName");
        OWNED.put("elasticsearch.hosts", "use clusterRef or external");
        OWNED.put("elasticsearch.username", USER);
        OWNED.put("elasticsearch.password", USER);
        OWNED.put("elasticsearch.serviceAccountToken", USER);
        OWNED.put(
                "elasticsearch.ssl.certificateAuthorities",
                "for an external cluster, use the key ca.crt of its Secret");
        OWNED.put("elasticsearch.ssl.verificationMode", "certificates are always verified");
        OWNED.put("path.data", "it is a volume of the pod");
        KeysRule.NAMES.forEach(name -> OWNED.put(name, KEYS));

        REMOVED_IN_8.put("elasticsearch.logQueries", LOGGING);
        REMOVED_IN_8.put("elasticsearch.preserveHost", "it has had no effect before");
        REMOVED_IN_8.put("elasticsearch.startupTimeout", "it has had no effect before");
        REMOVED_IN_8.put("kibana.index", "use several clusters, or spaces of Kibana");
        REMOVED_IN_8.put("logging.dest", LOGGING);
        REMOVED_IN_8.put("logging.events", LOGGING);
        REMOVED_IN_8.put("logging.filter", LOGGING);
        REMOVED_IN_8.put("logging.json", LOGGING);
        REMOVED_IN_8.put("logging.quiet", LOGGING);
        REMOVED_IN_8.put("logging.rotate", LOGGING);
        REMOVED_IN_8.put("logging.silent", LOGGING);
        REMOVED_IN_8.put("logging.timezone", LOGGING);
        REMOVED_IN_8.put("logging.verbose", LOGGING);
        REMOVED_IN_8.put("server.xsrf.whitelist", "use server.xsrf.allowlist");
        REMOVED_IN_8.put("xpack.security.authProviders", "use xpack.security.authc.providers");
    }

    private SettingsRule() {}

    /** The settings that only the operator sets, with what to use instead. */
    public static SortedMap<String, String> owned() {
        return new TreeMap<>(OWNED);
    }

    /**
     * The first setting that a user cannot set.
     *
     * @param field where the settings are, for the message
     * @param names their names with dots
     * @param version the version of Kibana; empty if it is not known yet
     */
    public static Optional<Finding> problem(String field, Collection<String> names, Optional<ElasticVersion> version) {
        return names.stream()
                .sorted()
                .flatMap(name -> why(name, version).stream())
                .findFirst()
                .map(why -> new Finding(KibanaReason.ConfigRefused, field + ": " + why));
    }

    /** The same for environment variables: the official image takes SERVER_PORT for server.port. */
    public static Optional<Finding> problemOfVariables(String field, Collection<String> variables) {
        return OWNED.entrySet().stream()
                .filter(setting -> variables.contains(variable(setting.getKey())))
                .findFirst()
                .map(setting -> new Finding(
                        KibanaReason.ConfigRefused,
                        field + ": the environment variable " + variable(setting.getKey()) + " overrides `"
                                + setting.getKey() + "`, which the operator sets. Remove it: " + setting.getValue()));
    }

    private static String variable(String setting) {
        return setting.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    private static Optional<String> why(String name, Optional<ElasticVersion> version) {
        return of(OWNED, name)
                .map(instead -> "`" + name + "` is set by the operator. Remove it: " + instead)
                .or(() -> version.filter(v -> v.atLeast(8, 0)).flatMap(v -> of(REMOVED_IN_8, name)
                        .map(instead -> "Kibana " + v + " does not have the setting `" + name
                                + "` any more. Remove it: " + instead)));
    }

    private static Optional<String> of(Map<String, String> settings, String name) {
        return settings.entrySet().stream()
                .filter(setting -> name.equals(setting.getKey()) || name.startsWith(setting.getKey() + "."))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
