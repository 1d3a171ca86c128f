package dev.shardwright.migration.plan.check;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.MigrationStatus.Checks;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.StalledRule;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects what the checks of a Migration find, so that the user sees all of it at once. */
public final class MigrationFindings {
    /** The reason of each obstacle, by its message. Several checks can fail for the same cause. */
    private final Map<Message, Reason> obstacles = new LinkedHashMap<>();

    private final Set<String> remarks = new LinkedHashSet<>();

    /** Something that prevents the start. The message says what is wrong, and then what to do. */
    public void obstacle(Reason reason, Message message) {
        obstacles.putIfAbsent(message, reason);
    }

    public void obstacle(Reason reason, String message) {
        obstacle(reason, Message.of(message));
    }

    public void obstacles(Reason reason, List<String> messages) {
        messages.forEach(message -> obstacle(reason, message));
    }

    /** Something that the user should know, and that does not prevent the start. */
    public void remark(String message) {
        remarks.add(message);
    }

    public void remarks(List<String> messages) {
        remarks.addAll(messages);
    }

    public boolean hasObstacles() {
        return !obstacles.isEmpty();
    }

    /** The reason of the first obstacle. */
    public Reason reason() {
        return obstacles.values().iterator().next();
    }

    /** All obstacles in one message. A condition may cut it off, so it says early where the whole list is. */
    public Message message() {
        Message all = StalledRule.together(List.copyOf(obstacles.keySet()));
        return obstacles.size() == 1
                ? all
                : all.withCause(causes -> obstacles.size() + " obstacles, listed in status.checks: " + causes);
    }

    public Checks status() {
        return new Checks(obstacles.keySet().stream().map(Message::text).toList(), List.copyOf(remarks));
    }
}
