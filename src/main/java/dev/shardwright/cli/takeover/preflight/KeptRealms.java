package dev.shardwright.cli.takeover.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.convert.draft.RealmSettings;
import dev.shardwright.cli.takeover.client.ClusterInventory.KeyOwner;
import dev.shardwright.cli.takeover.plan.RealmFiles;
import dev.shardwright.cli.takeover.source.SourceKind;
import java.util.List;

/**
 * An API key belongs to a user name and to the name of a realm. If that changes, the key still works, but its user can no
 * longer list, change or revoke it as its owner. So the realms keep their names where that is possible.
 */
final class KeptRealms {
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
    void addToResource(PreflightFindings findings) {
        if (!facts.front().security().isEnabled()) {
            return;
        }
        if (isEck() && RealmSettings.name(spec, "native").isEmpty()) {
            spec.withObject("/config").put(RealmSettings.order("native", NATIVE_OF_ECK), -99);
        }
        if (!isEck()
                && RealmSettings.name(spec, "file").isEmpty()
                && !RealmFiles.entries(facts.front().security().realmFile(RealmFiles.USERS))
                        .isEmpty()) {
            spec.withObject("/config").put(RealmSettings.order("file", DEFAULT_FILE), -100);
        }
        facts.inventory().asOptional().ifPresent(inventory -> report(inventory.keyOwners(), findings));
    }

    private void report(Reply<List<KeyOwner>> owners, PreflightFindings findings) {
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
            findings.change(
                    "Users with API keys move to a realm with another name: " + ShortList.of(users) + "." + effect);
        }
    }

    /** A key of a realm that the old nodes do not have, for example after a restore, has no owner now either. */
    private boolean isRenamed(String realm) {
        if (realm.equals(RESERVED)) {
            return !isEck();
        }
        if (isOld("native", realm, isEck() ? NATIVE_OF_ECK : DEFAULT_NATIVE)) {
            return !RealmSettings.name(spec, "native").orElse(DEFAULT_NATIVE).equals(realm);
        }
        return isOld("file", realm, isEck() ? FILE : DEFAULT_FILE)
                && !RealmSettings.name(spec, "file").orElse(FILE).equals(realm);
    }

    private boolean isOld(String type, String realm, String usual) {
        return realm.equals(usual)
                || facts.front().setting(RealmSettings.order(type, realm)).isPresent();
    }

    private boolean isEck() {
        return facts.source().kind() == SourceKind.ECK;
    }
}
