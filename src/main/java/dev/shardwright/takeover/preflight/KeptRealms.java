package dev.shardwright.takeover.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.cluster.resources.EnvironmentSettings;
import dev.shardwright.cluster.resources.OwnedSettings;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.takeover.ClusterInventory.KeyOwner;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.takeover.plan.RealmFiles;
import dev.shardwright.takeover.source.SourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An API key belongs to a user name and to the name of a realm. If that changes, the key still works, but its user can no
 * longer list, change or revoke it as its owner. So the realms keep their names where that is possible.
 */
final class KeptRealms {
    private static final String REALMS = "xpack.security.authc.realms.";
    private static final String NATIVE_OF_ECK = "native1";
    private static final String DEFAULT_NATIVE = "default_native";
    private static final String DEFAULT_FILE = "default_file";
    private static final String FILE = "file1";

    /** The realm of the built-in users. Elasticsearch lets no other realm have this name. */
    private static final String RESERVED = "reserved";

    private final SourceFacts facts;
    private final ObjectNode spec;

    KeptRealms(SourceFacts facts, ObjectNode resource) {
        this.facts = facts;
        this.spec = resource.withObject("/spec");
    }

    /** Adds the names of the realms to the resource, and reports the keys that lose their owner nevertheless. */
    void addToResource(Findings findings) {
        if (!facts.front().security().isEnabled()) {
            return;
        }
        if (isEck() && newName("native").isEmpty()) {
            spec.withObject("/config").put(REALMS + "native." + NATIVE_OF_ECK + ".order", -99);
        }
        if (!isEck()
                && newName("file").isEmpty()
                && !RealmFiles.entries(facts.front().security().realmFile(RealmFiles.USERS))
                        .isEmpty()) {
            spec.withObject("/config").put(OwnedSettings.DEFAULT_FILE_REALM, -100);
        }
        facts.inventory().asOptional().ifPresent(inventory -> report(inventory.keyOwners(), findings));
    }

    private void report(Reply<List<KeyOwner>> owners, Findings findings) {
        String effect = " These keys continue to work, but their users can no longer list or change them as owners, and"
                + " revoking one with owner: true does nothing. Replace them, and revoke each by its ID without owner,"
                + " with the privilege manage_api_key.";
        if (owners instanceof Reply.Failure<?> failure && !isEck()) {
            findings.change("API keys of built-in users such as elastic lose their owner, and it is not known whether"
                    + " there are any: " + failure.message() + effect);
        }
        List<String> users = owners.asOptional().orElse(List.of()).stream()
                .filter(owner -> isRenamed(owner.realm()))
                .map(owner -> owner.user() + " (" + owner.keys() + " in the realm " + owner.realm() + ")")
                .toList();
        if (!users.isEmpty()) {
            findings.change("Users with API keys move to a realm with another name: " + ShortList.of(users) + "." + effect);
        }
    }

    /** A key of a realm that the old nodes do not have, for example after a restore, has no owner now either. */
    private boolean isRenamed(String realm) {
        if (realm.equals(RESERVED)) {
            return !isEck();
        }
        if (isOld("native", realm, isEck() ? NATIVE_OF_ECK : DEFAULT_NATIVE)) {
            return !newName("native").orElse(DEFAULT_NATIVE).equals(realm);
        }
        return isOld("file", realm, isEck() ? FILE : DEFAULT_FILE)
                && !newName("file").orElse(FILE).equals(realm);
    }

    private boolean isOld(String type, String realm, String usual) {
        return realm.equals(usual)
                || facts.front().setting(REALMS + type + "." + realm + ".order").isPresent();
    }

    /** Returns the name of the realm of this type that the resource configures. There can be only one. */
    private Optional<String> newName(String type) {
        List<String> settings = new ArrayList<>();
        addNames("", spec.path("config"), settings);
        for (JsonNode pool : spec.path("nodePools")) {
            addNames("", pool.path("config"), settings);
            pool.path("podTemplate").findValuesAsText("name").forEach(name -> EnvironmentSettings.setting(name)
                    .ifPresent(settings::add));
        }
        String prefix = REALMS + type + ".";
        return settings.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()).replaceFirst("[.].*", ""))
                .findFirst();
    }

    private static void addNames(String prefix, JsonNode config, List<String> names) {
        config.forEachEntry((key, value) -> {
            if (value.isObject()) {
                addNames(prefix + key + ".", value, names);
            } else {
                names.add(prefix + key);
            }
        });
    }

    private boolean isEck() {
        return facts.source().kind() == SourceKind.ECK;
    }
}
