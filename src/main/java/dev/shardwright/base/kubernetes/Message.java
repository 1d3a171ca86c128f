package dev.shardwright.base.kubernetes;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.util.ShortText;
import java.util.Collection;
import java.util.List;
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
    /** A cause is never shortened below this length, however long its advice is. */
    private static final int SHORTEST_CAUSE = 200;

    public Message {
        remedies = remedies.stream().distinct().toList();
    }

    public static Message of(String cause, Remedy... remedies) {
        return new Message(cause, "", List.of(remedies));
    }

    public static Message of(String cause, String advice, Remedy... remedies) {
        return new Message(cause, advice, List.of(remedies));
    }

    /**
     * A text that a status has stored, with the remedies of that status which it names.
     *
     * @param remedies all those of the status
     */
    public static Message stored(String text, List<Remedy> remedies) {
        return new Message(
                text,
                "",
                remedies.stream()
                        .filter(remedy -> remedy.text() != null && text.contains(remedy.text()))
                        .toList());
    }

    /** One message for several: all causes, then each advice and each remedy once. */
    public static Message join(String separator, Collection<Message> messages) {
        return new Message(
                messages.stream().map(Message::cause).collect(Collectors.joining(separator)),
                sentences(messages.stream().map(Message::advice).distinct()),
                messages.stream().flatMap(message -> message.remedies.stream()).toList());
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

    /** The cause, the advice, and each remedy as "description: command". */
    public String text() {
        return textWith(cause);
    }

    /** The text in about this length. Only the cause is shortened, so the way out is always complete. */
    public String text(int longest) {
        String whole = text();
        if (whole.length() <= longest) {
            return whole;
        }
        return textWith(ShortText.of(
                cause, Math.max(SHORTEST_CAUSE, longest - textWith("").length() - 2)));
    }

    /** A stored text in the cause has its commands already, unless it was shortened. */
    private String textWith(String shownCause) {
        return sentences(Stream.concat(
                Stream.of(shownCause, advice),
                remedies.stream()
                        .map(remedy -> remedy.description() + ": " + remedy.text())
                        .filter(sentence -> !shownCause.contains(sentence))));
    }

    private static String sentences(Stream<String> parts) {
        return parts.filter(part -> !part.isEmpty())
                .reduce((before, next) -> ShortText.withFullStop(before) + " " + next)
                .orElse("");
    }
}
