package dev.shardwright.base.kubernetes.status;

import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Reason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortText;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes Kubernetes events. If an event cannot be written, it is dropped: conditions have the same information. */
public final class EventWriter {
    private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);
    private static final int LONGEST = 1000;

    private final KubernetesClient client;

    public EventWriter(KubernetesClient client) {
        this.client = client;
    }

    public enum Type {
        Normal,
        Warning
    }

    public void write(HasMetadata about, Type type, Reason reason, String message, Instant now) {
        write(
                about,
                type,
                reason,
                message,
                now,
                new ObjectMetaBuilder()
                        .withGenerateName(about.getMetadata().getName() + ".")
                        .build());
    }

    /** Writes the events for a resource that has got these conditions in place of those in its status. */
    public void writeChanges(
            CustomResource<?, ? extends HasConditions> resource, List<Condition> conditions, Instant now) {
        for (ConditionEvents.Change change : ConditionEvents.of(resource, conditions)) {
            Condition condition = change.condition();
            write(
                    resource,
                    change.type(),
                    condition::getReason,
                    Message.of(condition).text(LONGEST),
                    now);
        }
    }

    /**
     * Writes one event about a resource, also if this is repeated after a restart of the operator.
     *
     * @param key what the event is about: another event of the resource has another key
     */
    public void writeOnce(HasMetadata about, Type type, Reason reason, String message, Instant now, String key) {
        String name = Digest.ofText(about.getMetadata().getUid() + " " + key);
        write(
                about,
                type,
                reason,
                message,
                now,
                new ObjectMetaBuilder().withName(name).build());
    }

    private void write(HasMetadata about, Type type, Reason reason, String message, Instant now, ObjectMeta metadata) {
        metadata.setNamespace(about.getMetadata().getNamespace());
        String time = Timestamps.text(now);
        Event event = new EventBuilder()
                .withMetadata(metadata)
                .withNewInvolvedObject()
                .withApiVersion(about.getApiVersion())
                .withKind(about.getKind())
                .withNamespace(about.getMetadata().getNamespace())
                .withName(about.getMetadata().getName())
                .withUid(about.getMetadata().getUid())
                .endInvolvedObject()
                .withType(type.name())
                .withReason(reason.name())
                .withMessage(message.length() <= LONGEST ? message : ShortText.of(message, LONGEST))
                .withNewSource()
                .withComponent(Names.OPERATOR)
                .endSource()
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(1)
                .build();
        try {
            client.resource(event).create();
        } catch (KubernetesClientException e) {
            if (ApiErrors.isConflict(e)) {
                return; // it was written before
            }
            LOG.warn(
                    "event {} of {} {} could not be written: {}",
                    reason.name(),
                    about.getKind(),
                    about.getMetadata().getName(),
                    e.getMessage());
        }
    }
}
