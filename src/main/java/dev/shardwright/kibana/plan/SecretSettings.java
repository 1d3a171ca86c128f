package dev.shardwright.kibana.plan;

import dev.shardwright.api.SecureSettingsRef;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The settings of spec.secureSettings. If two Secrets without entries have the same key, the later one is used.
 *
 * @param values by the name of the setting
 */
public record SecretSettings(Map<String, String> values, List<ResourceFinding> problems) {

    /**
     * Reads them from the Secrets.
     *
     * @param check finds a problem in the names of the settings at one place of the spec
     */
    public static SecretSettings of(
            List<SecureSettingsRef> refs,
            Map<String, Optional<Secret>> secrets,
            BiFunction<String, Collection<String>, Optional<ResourceFinding>> check) {
        Map<String, String> values = new HashMap<>();
        Map<String, SecureSettingsRef> sources = new HashMap<>();
        List<ResourceFinding> problems = new ArrayList<>();
        for (SecureSettingsRef ref : refs) {
            String field = "spec.secureSettings: Secret " + ref.secretName();
            Optional<Map<String, String>> data = secrets.get(ref.secretName()).map(NamedSecrets::text);
            if (data.isEmpty()) {
                problems.add(new ResourceFinding(
                        KibanaReason.SecretMissing,
                        field + " does not exist in this namespace: create it, or remove it"));
                continue;
            }
            List<SecureSettingsRef.Entry> entries = ref.entriesOf(data.get().keySet());
            for (SecureSettingsRef.Entry entry : entries) {
                String place = ref.entries().isEmpty() ? field : ref.placeOf(entry);
                SecureSettingsRef other = sources.put(entry.setting(), ref);
                if (other != null
                        && !(other.entries().isEmpty() && ref.entries().isEmpty())) {
                    problems.add(new ResourceFinding(
                            KibanaReason.ConfigRefused,
                            place + ": " + entry.setting() + " already has a value from Secret " + other.secretName()
                                    + ": remove one"));
                }
                String value = data.get().get(entry.key());
                if (value == null) {
                    problems.add(new ResourceFinding(
                            KibanaReason.SecretMissing,
                            place + ": Secret " + ref.secretName() + " has no key " + entry.key()
                                    + ": add it, or remove the entry"));
                } else {
                    // echo adds a line break.
                    values.put(entry.setting(), value.replaceAll("[\r\n]+$", ""));
                }
            }
            check.apply(
                            field,
                            entries.stream()
                                    .map(SecureSettingsRef.Entry::setting)
                                    .toList())
                    .ifPresent(problems::add);
        }
        return new SecretSettings(values, problems);
    }

    /** Without the values, because this text may be written to a log. */
    @Override
    public String toString() {
        return "SecretSettings" + values.keySet();
    }
}
