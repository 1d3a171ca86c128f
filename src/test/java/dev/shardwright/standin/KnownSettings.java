package dev.shardwright.standin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which settings a version of Kibana knows. Those that an operator writes are listed one by one, those of other plugins
 * by the plugin's name only. {@code name<8.0} is gone in 8.0, {@code name>=9.5} is new in 9.5, and {@code name.*}
 * stands for all settings below it.
 */
final class KnownSettings {
    private static final Map<String, List<String>> PLUGINS = new TreeMap<>();

    static {
        plugin(
                "server",
                "basePath cdn.* compression.* cors.* customResponseHeaders.* defaultRoute host keepAliveTimeout maxPayload"
                        + " maxPayloadBytes<8.0 name port protocol>=8.16 publicBaseUrl requestId.* restrictInternalApis>=8.10"
                        + " rewriteBasePath securityResponseHeaders.* shutdownTimeout socketTimeout ssl.* uuid xsrf.*");
        plugin(
                "elasticsearch",
                "apiVersion compression customHeaders.* healthCheck.delay hosts idleSocketTimeout logQueries<8.0"
                        + " maxIdleSockets maxSockets password pingTimeout requestHeadersWhitelist requestTimeout"
                        + " serviceAccountToken shardTimeout sniffInterval sniffOnConnectionFault sniffOnStart"
                        + " ssl.certificateAuthorities ssl.* username");
        plugin("status", "allowAnonymous statusPageBypassMonitorPrivilege>=9.5 v6ApiFormat<8.0");
        plugin("xpack.encryptedSavedObjects", "encryptionKey keyRotation.decryptionOnlyKeys");
        plugin(
                "xpack.security",
                "accessAgreement.* audit.* authProviders<8.0 authc.* cookieName enabled<8.0 encryptionKey"
                        + " loginAssistanceMessage loginHelp sameSiteCookies secureCookies session.* showInsecureClusterWarning");
        plugin("kibana<8.0", "*");
        for (String name :
                ("console csp data externalUrl i18n interactiveSetup logging map migrations monitoring newsfeed"
                                + " node ops path pid plugins savedObjects telemetry uiSettings unifiedSearch vis_type_vega"
                                + " xpack.actions xpack.alerting xpack.apm xpack.banners xpack.canvas xpack.cases xpack.cloud"
                                + " xpack.event_log xpack.fleet xpack.graph xpack.index_management xpack.infra"
                                + " xpack.license_management xpack.maps xpack.ml xpack.observability xpack.reporting xpack.rollup"
                                + " xpack.ruleRegistry xpack.screenshotting xpack.securitySolution xpack.spaces"
                                + " xpack.task_manager xpack.trigger_actions_ui xpack.upgrade_assistant xpack.uptime xpack.watcher")
                        .split(" ", -1)) {
            plugin(name, "*");
        }
    }

    private final Version version;

    KnownSettings(Version version) {
        this.version = version;
    }

    private static void plugin(String name, String settings) {
        PLUGINS.put(name, Arrays.asList(settings.split(" ", -1)));
    }

    /** Throws {@link Fatal} if one of the keys is unknown. */
    void check(Iterable<String> keys) {
        List<String> unknown = new ArrayList<>();
        for (String key : keys) {
            Optional<String> plugin = pluginOf(key);
            if (plugin.isEmpty()) {
                unknown.add(key);
            } else {
                String setting = key.substring(plugin.get().length() + 1);
                if (settings(plugin.get()).noneMatch(known -> matches(known, setting))) {
                    throw Fatal.invalid(plugin.get(), setting, "definition for this key is missing");
                }
            }
        }
        if (!unknown.isEmpty()) {
            throw Fatal.unknown(unknown);
        }
    }

    /** Maps the environment variables that the official image's start script reads to their settings. */
    Map<String, String> variables() {
        return PLUGINS.keySet().stream()
                .flatMap(this::existing)
                .flatMap(plugin -> settings(plugin)
                        .filter(setting -> !setting.endsWith("*"))
                        .map(setting -> plugin + "." + setting))
                .collect(Collectors.toMap(key -> key.replace('.', '_').toUpperCase(Locale.ROOT), key -> key));
    }

    private Optional<String> pluginOf(String key) {
        return PLUGINS.keySet().stream()
                .flatMap(this::existing)
                .filter(plugin -> key.startsWith(plugin + "."))
                .findFirst();
    }

    private Stream<String> settings(String plugin) {
        return PLUGINS.entrySet().stream()
                .filter(p -> existing(p.getKey()).anyMatch(plugin::equals))
                .flatMap(p -> p.getValue().stream())
                .flatMap(this::existing);
    }

    private static boolean matches(String known, String setting) {
        return known.endsWith("*")
                ? setting.startsWith(known.substring(0, known.length() - 1)) || (setting + ".*").equals(known)
                : setting.equals(known);
    }

    /** The name without its version bound, if the entry applies to this version. */
    private Stream<String> existing(String entry) {
        String[] parts = entry.split("<|>=", -1);
        if (parts.length == 1) {
            return Stream.of(entry);
        }
        Version bound = Version.parse(parts[1] + ".0");
        return version.compareTo(bound) < 0 == entry.contains("<") ? Stream.of(parts[0]) : Stream.empty();
    }
}
