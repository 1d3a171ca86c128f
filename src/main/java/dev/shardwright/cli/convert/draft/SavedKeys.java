package dev.shardwright.cli.convert.draft;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cli.convert.source.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the encryption keys of a Kibana are, as commands that print them. No key is ever read here. */
public final class SavedKeys {
    private static final Pattern REFERENCE = Pattern.compile("[$][{](\\w+)[}]");

    private final String kubectl;
    private final Map<String, String> inFile = new HashMap<>();
    private final Map<String, String> variableInFile = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> inKeystore = new HashMap<>();
    private final Set<String> unknownSecrets = new TreeSet<>();

    SavedKeys(String namespace) {
        kubectl = namespace.isEmpty() ? "kubectl" : "kubectl -n " + Remedies.quoted(namespace);
    }

    /**
     * A key in a kibana.yml.
     *
     * @param written the last part of its name in the file, which has more or fewer dots
     */
    public void addFile(String setting, String kind, String name, String file, String written) {
        String section = setting.split("[.]", -1)[1];
        String range = written.contains(".") ? "" : "/^ *\\(xpack.\\)*" + section + ":/,$";
        inFile.put(
                setting,
                value(kind, name, file) + " | sed -n " + Remedies.quoted(range + "s/^ *" + written + ": *//p")
                        + " | head -n 1 | sed 's/ #.*//' | xargs");
    }

    /** A file can refer to a variable in place of the key. */
    public void addReferences(Settings settings) {
        for (String name : KibanaNames.KEYS) {
            Matcher reference = REFERENCE.matcher(
                    settings.peek(name).map(Settings.Setting::text).orElse(""));
            if (reference.matches()) {
                variableInFile.put(name, reference.group(1));
            }
        }
    }

    void addVariable(JsonNode variable, String deployment) {
        String name = variable.path("name").asText();
        JsonNode secret = variable.at("/valueFrom/secretKeyRef");
        variables.put(
                name,
                secret.isObject()
                        ? value(
                                "secret",
                                secret.path("name").asText(),
                                secret.path("key").asText())
                        : kubectl + " exec " + Remedies.quoted("deployment/" + deployment) + " -- printenv "
                                + Remedies.quoted(name));
    }

    public void addSecureSetting(String setting, String secret, String key) {
        inKeystore.put(setting, value("secret", secret, key));
    }

    /** A Secret of secure settings that is not in the input. */
    public void addUnknown(String secret) {
        unknownSecrets.add(secret);
    }

    boolean hasOwn() {
        return !inKeystore.isEmpty();
    }

    /** How to save the encryption keys of a Kibana; empty if the source has no key. */
    Optional<String> advice(String kibana) {
        if (KibanaNames.KEYS.stream().allMatch(name -> command(name).isEmpty())) {
            return Optional.empty();
        }
        String literals = KibanaNames.KEYS.stream()
                .map(name -> " --from-literal=" + name + "=\"$(" + command(name).orElse("openssl rand -hex 32") + ")\"")
                .collect(Collectors.joining());
        return Optional.of("the output does not have the encryption keys, and they can be deleted with the old Kibana."
                + " Without them, its connectors, alerting rules and Fleet secrets cannot be read."
                + (unknownSecrets.isEmpty()
                        ? ""
                        : " If Secret " + String.join(" or ", unknownSecrets) + " has keys, add it to the input first.")
                + " Save the keys before you delete it or apply the output: " + kubectl + " create secret generic "
                + KibanaNames.encryptionKeys(kibana) + literals);
    }

    /** In Kibana, the keystore overrides variables, and these override the file. */
    private Optional<String> command(String setting) {
        return Stream.of(
                        inKeystore.get(setting),
                        variables.get(KibanaNames.variable(setting)),
                        variables.get(variableInFile.get(setting)),
                        inFile.get(setting))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private String value(String kind, String name, String key) {
        String template = "{{index .data \"" + key + "\"" + (kind.equals("secret") ? " | base64decode" : "") + "}}";
        return kubectl + " get " + kind + " " + Remedies.quoted(name) + " -o go-template=" + Remedies.quoted(template);
    }
}
