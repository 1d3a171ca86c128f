package dev.shardwright.cli.takeover.client;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The requests of the command takeover, in the words of both owners' nodes. A call never throws. */
public interface TakeoverApi {
    /** What decides whether a node may stop. */
    Reply<ClusterFacts> facts();

    /** What only the checks before a takeover need. */
    Reply<ClusterInventory> inventory();

    /** The users of the reserved realm that have a password, with its hash. */
    Reply<Map<String, String>> reservedUsers();

    /** When the newest successful snapshot began; empty if there is none. */
    Reply<Optional<Instant>> newestSnapshot();

    /** The serial numbers of the certificates in the files of this node. */
    Reply<List<String>> certificateSerials();

    Reply<Done> flush();

    Reply<Done> registerRestart(String nodeId, String reason);

    Reply<Done> forgetShutdown(String nodeId);

    /** Sets persistent settings, and removes the transient ones that would hide them. */
    Reply<Done> setSettings(Map<String, String> values);

    Reply<Done> updateSettings(SettingsUpdate update);

    /** Removes persistent and transient settings. */
    Reply<Done> removeSettings(List<String> keys);

    Reply<Done> clearVotingExclusions();

    Reply<Done> removeDesiredNodes();
}
