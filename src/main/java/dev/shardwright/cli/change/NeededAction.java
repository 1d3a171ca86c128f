package dev.shardwright.cli.change;

import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;

/**
 * Why a wait cannot end without a person.
 *
 * @param resource the one that has the cause
 * @param cause a sentence that names this resource
 * @param command the way out, or the command that shows it
 */
public record NeededAction(ResourceName resource, String cause, String command) {
    static NeededAction ofStalled(UserKubectl kubectl, StoredResource stalled) {
        ResourceName id = stalled.id();
        return new NeededAction(
                id,
                id + " needs your action: " + kubectl.message(stalled, "Stalled"),
                kubectl.advised("why", id.toString()));
    }

    /** The sentence that ends the failure of a command. */
    public String wayOut() {
        return "What to do: " + command;
    }
}
