package dev.shardwright.preview;

/**
 * A problem or a warning.
 *
 * @param reason one word for programs, such as the reason that the condition would have
 * @param message begins with the field, if there is one; has no secret
 * @param place the file and the line; empty until the command has looked them up
 */
public record Finding(String reason, String message, String place) {
    public Finding(String reason, String message) {
        this(reason, message, "");
    }
}
