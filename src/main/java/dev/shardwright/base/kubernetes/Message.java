package dev.shardwright.base.kubernetes;

import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.util.ShortText;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a status tells a person. It stays a value until the status is written, so the commands for programs are those that the
 * operator has built, and never words from a log or an error that the cause quotes.
 *
 * @param cause what is wrong or going on. It can quote other programs
 * @param advice what to do, if that is no command; otherwise empty
 * @param remedies the commands that help, from {@link Remedies}
 */
public record Message(String cause, String advice, List<Remedy> remedies) {
    /** Says nothing. Another message that it follows stays as it is. */
    public static final Message NONE = of("");

    /** A cause is never shortened below this length, however long its advice is. */
    private static final int SHORTEST_CAUSE = 200;

    /** The API allows 32768 characters in a condition. Remedies beyond this length are left out, each as a whole. */
    private static final int LONGEST_REMEDIES = 16_000;

    public Message {
        remedies = remedies.stream().distinct().toList();
    }

    public static Message of(String cause, Remedy... remedies) {
        return new Message(cause, "", List.of(remedies));
    }

    public static Message of(String cause, String advice, Remedy... remedies) {
        return new Message(cause, advice, List.of(remedies));
    }

    /** The message of a condition, of this resource or of another one. */
    public static Message of(Condition condition) {
        return stored(Objects.requireNonNullElse(condition.getMessage(), ""), AdvisedCondition.remediesOf(condition));
    }

    /**
     * A text that a status has stored, with the remedies of that status which it names. A command without a description stays
     * text: an earlier release may have taken it from a log.
     *
     * @param remedies all those of the status
     */
    public static Message stored(String text, List<Remedy> remedies) {
        List<Remedy> named = Remedy.namedIn(text, remedies).stream()
                .filter(remedy -> remedy.description() != null)
                .toList();
        if (named.isEmpty()) {
            return of(text);
        }
        String cause = text + ". ";
        for (Remedy remedy : named) {
            cause = cause.replace(remedy.sentence() + ". ", "");
        }
        return new Message(cause.strip(), "", named);
    }

    /** A text that quotes the status of a resource, with the remedies of that status which it names. */
    public static Message quoting(String text, CustomResource<?, ? extends HasConditions> resource) {
        return stored(
                text,
                resource.getStatus() == null ? List.of() : resource.getStatus().remedies());
    }

    /** One message for several: all causes, then each advice and each remedy once. */
    public static Message join(String separator, Collection<Message> messages) {
        return new Message(
                messages.stream().map(Message::cause).collect(Collectors.joining(separator)),
                sentences(messages.stream().map(Message::advice).distinct()),
                messages.stream().flatMap(message -> message.remedies.stream()).toList());
    }

    /** This message and the next one, part by part. */
    public Message followedBy(Message next) {
        return new Message(
                sentences(Stream.of(cause, next.cause)),
                sentences(Stream.of(advice, next.advice)),
                Stream.concat(remedies.stream(), next.remedies.stream()).toList());
    }

    public Message withCause(UnaryOperator<String> change) {
        return new Message(change.apply(cause), advice, remedies);
    }

    /** Adds a sentence to the advice. */
    public Message withAdvice(String sentence) {
        return new Message(cause, sentences(Stream.of(advice, sentence)), remedies);
    }

    public Message withRemedy(Remedy remedy) {
        return new Message(
                cause,
                advice,
                Stream.concat(remedies.stream(), Stream.of(remedy)).toList());
    }

    public Message withoutRemedies() {
        return of(cause, advice);
    }

    /** The cause, the advice, and each remedy as "description: command". */
    public String text() {
        return sentences(
                Stream.concat(Stream.of(cause, advice), remedies.stream().map(Remedy::sentence)));
    }

    /** The text in about this length. The cause is shortened, and never the advice or a command. */
    public String text(int longest) {
        if (text().length() <= longest) {
            return text();
        }
        Message wayOut = new Message("", advice, fittingRemedies());
        int room = Math.max(
                SHORTEST_CAUSE,
                wayOut.text().isEmpty() ? longest : longest - wayOut.text().length() - 2);
        return wayOut.withCause(none -> ShortText.of(cause, room)).text();
    }

    private List<Remedy> fittingRemedies() {
        List<Remedy> fitting = new ArrayList<>();
        int length = 0;
        for (Remedy remedy : remedies) {
            length += remedy.sentence().length();
            if (length <= LONGEST_REMEDIES) {
                fitting.add(remedy);
            }
        }
        return fitting;
    }

    private static String sentences(Stream<String> parts) {
        return parts.filter(part -> !part.isEmpty())
                .reduce((before, next) -> ShortText.withFullStop(before) + " " + next)
                .orElse("");
    }
}
