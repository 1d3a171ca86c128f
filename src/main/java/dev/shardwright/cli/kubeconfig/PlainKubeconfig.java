package dev.shardwright.cli.kubeconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads a kubeconfig where there is no kubectl. The library ignores what it does not understand, and would then be
 * another user. So it gets only fields that it honors as kubectl does, and each other field is refused.
 */
final class PlainKubeconfig {
    private static final Set<String> OF_CONTEXT = Set.of("cluster", "user", "namespace");
    private static final Set<String> OF_CLUSTER =
            Set.of("server", "certificate-authority", "certificate-authority-data", "insecure-skip-tls-verify");
    private static final Set<String> OF_USER =
            Set.of("token", "client-certificate", "client-certificate-data", "client-key", "client-key-data", "as");
    private static final Set<String> WITHOUT_EFFECT = Set.of("extensions", "disable-compression");
    private static final List<String> PATHS = List.of("certificate-authority", "client-certificate", "client-key");

    private PlainKubeconfig() {}

    /** Reads the given file, or else those of KUBECONFIG, or else ~/.kube/config. It makes the paths in them absolute. */
    static List<JsonNode> files(Computer computer, Optional<Path> given) {
        return paths(computer, given).map(PlainKubeconfig::read).toList();
    }

    /**
     * Reads the token of a context again. The result is empty if the context now has another cluster or another
     * user, so that no server gets the token of another one.
     */
    static Optional<String> newestToken(Computer computer, Optional<Path> given, KubeconfigContext chosen) {
        try {
            // A pipe can be read only once.
            List<JsonNode> files = paths(computer, given)
                    .filter(Files::isRegularFile)
                    .map(PlainKubeconfig::read)
                    .toList();
            KubeconfigContext now =
                    KubeconfigContext.in(files, Optional.of(chosen.name())).orElseThrow();
            JsonNode token = now.user().path("token");
            boolean isSame = now.cluster().equals(chosen.cluster())
                    && now.context().path("user").equals(chosen.context().path("user"));
            return isSame && isSet(token) ? Optional.of(token.asText()) : Optional.empty();
        } catch (Kubeconfig.InvalidException e) {
            // Another program can be writing the file.
            return Optional.empty();
        }
    }

    private static Stream<Path> paths(Computer computer, Optional<Path> given) {
        String variable = computer.environment().getOrDefault("KUBECONFIG", "");
        String home = computer.environment().getOrDefault("HOME", System.getProperty("user.home"));
        Stream<Path> usual = variable.isEmpty()
                ? Stream.of(Path.of(home, ".kube", "config"))
                : Stream.of(variable.split(File.pathSeparator, -1))
                        .filter(name -> !name.isEmpty())
                        .map(Path::of);
        return given.map(Stream::of)
                .orElse(usual)
                .map(computer.folder()::resolve)
                .filter(Files::exists);
    }

    private static JsonNode read(Path file) {
        JsonNode content;
        try {
            Map<?, ?> fields = new KubernetesSerialization().unmarshal(Files.readString(file), Map.class);
            content = Json.tree(fields == null ? Map.of() : fields);
        } catch (IOException | RuntimeException e) {
            // The message of the parser can quote a token.
            throw new Kubeconfig.InvalidException("the kubeconfig " + file + " cannot be read, or is not valid YAML");
        }
        for (String field : PATHS) {
            for (JsonNode owner : content.findParents(field)) {
                if (isSet(owner.get(field))) {
                    Path absolute = file.resolveSibling(owner.get(field).asText());
                    ((ObjectNode) owner).put(field, absolute.toString());
                }
            }
        }
        return content;
    }

    /**
     * Returns the settings of the library for a context.
     *
     * @param newestToken is asked before each request, if the context has a token
     * @throws CommandFailure if it has a field that the library does not honor
     */
    static Config settings(KubeconfigContext chosen, Supplier<Optional<String>> newestToken) {
        List<String> refused = new ArrayList<>();
        ObjectNode context = honored(chosen.context(), "context", OF_CONTEXT, refused);
        ObjectNode cluster = honored(chosen.cluster(), "cluster", OF_CLUSTER, refused);
        ObjectNode user = honored(chosen.user(), "user", OF_USER, refused);
        if (!refused.isEmpty()) {
            throw new CommandFailure("the context " + chosen.name() + " of the kubeconfig has "
                    + String.join(", ", refused) + ". That needs kubectl, which is not in your PATH."
                    + " Install kubectl, or use a kubeconfig with only a token or a client certificate");
        }
        String impersonated = user.path("as").asText(null);
        if (chosen.server().startsWith("http://")) {
            // kubectl sends no credentials without TLS.
            user.removeAll();
        }
        Config config = Config.fromKubeconfig(Json.text(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Config",
                "current-context",
                "only",
                "contexts",
                only("context", context.put("cluster", "only").put("user", "only")),
                "clusters",
                only("cluster", cluster),
                "users",
                only("user", user))));
        config.setMasterUrl(chosen.server().replaceFirst("/*$", "/"));
        config.setImpersonateUsername(impersonated);
        if (user.has("token")) {
            config.setOauthTokenProvider(new RotatingToken(user.get("token").asText(), newestToken));
        }
        return config;
    }

    private static ObjectNode honored(JsonNode part, String kind, Set<String> allowed, List<String> refused) {
        ObjectNode kept = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> field : part.properties()) {
            if (isSet(field.getValue()) && allowed.contains(field.getKey())) {
                kept.set(field.getKey(), field.getValue());
            } else if (isSet(field.getValue()) && !WITHOUT_EFFECT.contains(field.getKey())) {
                refused.add(kind + "." + field.getKey());
            }
        }
        return kept;
    }

    private static boolean isSet(JsonNode value) {
        return value.isContainerNode() ? !value.isEmpty() : !value.asText("").isEmpty();
    }

    private static List<Map<String, Object>> only(String kind, JsonNode fields) {
        return List.of(Map.of("name", "only", kind, fields));
    }
}
