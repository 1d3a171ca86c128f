package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import dev.shardwright.api.Reported;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** How the application is switched to the target. */
@ValidationRule(
        value = "oldSelf.move == 'Wait' || self.move != 'Wait'",
        message = "move cannot be set back to Wait after the cutover has started: set it to RollBack to undo the"
                + " cutover",
        fieldPath = ".move")
@ValidationRule(
        value = "oldSelf.move != 'RollBack' || self.move == 'RollBack'",
        message = "move cannot change after RollBack: create a new Migration",
        fieldPath = ".move")
public record Cutover(
        @Reported
        @Default("Wait")
        @JsonPropertyDescription("Wait (default): the first copy is made and compared; the source still accepts"
                + " writes. Proceed: changes since then are copied in further rounds while the source accepts"
                + " writes; then writes are blocked, the last changes are copied and compared, and the application"
                + " is switched to the target. RollBack: the application is switched back and the source accepts"
                + " writes again; documents that were written to the target in the meantime stay there and are not"
                + " copied back. If the last changes cannot be copied and compared, the operator rolls back"
                + " automatically.")
        Move move,

        @Reported
        @JsonPropertyDescription(
                "The Service that the application uses, which is switched to the target. Default: none.")
        ServiceSwitch service,

        @Reported
        @Size(max = 100)
        @JsonPropertyDescription(
                "Aliases to create on the target when the application is switched, for indices that were renamed.")
        List<AliasSwitch> aliases,

        @Reported
        @Min(10)
        @Max(Cutover.LONGEST_BLOCK)
        @JsonPropertyDescription(
                "The longest time in seconds that writes to the source may be blocked before the switch."
                        + " Default 600. Writes are blocked only when the last round of copying took less time than this. If the"
                        + " switch is not made in time, the source accepts writes again, and the Migration waits until you change"
                        + " this value or set move to RollBack.")
        Integer maxBlockSeconds) {
    public static final int LONGEST_BLOCK = 604_800;

    private static final int TEN_MINUTES = 600;

    public Cutover {
        maxBlockSeconds = maxBlockSeconds == null ? TEN_MINUTES : maxBlockSeconds;
        move = move == null ? Move.Wait : move;
        aliases = Copies.of(aliases);
    }

    public enum Move {
        /** Wait after the first copy. */
        Wait,
        /** Switch the application to the target. */
        Proceed,
        /** Switch the application back to the source. */
        RollBack
    }

    /** The Service that the application uses. */
    public record ServiceSwitch(
            @Reported
            @Required
            @Size(min = 1, max = 63)
            @ValidationRule(
                    value = "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
                    message =
                            "service.name must be the name of a Service: lower-case letters, digits and -, a letter first")
            @JsonPropertyDescription(
                    "A Service of type ExternalName in this namespace. The operator creates it, or takes over that of an"
                            + " earlier Migration. It points to the source, and after the switch to the target. Both must have the same scheme and"
                            + " port.")
            String name) {}

    /** An alias that is created on the target. */
    @ValidationRule(
            value = "self.alias != self.index",
            message = "alias and index are the same: remove this entry, clients can already use the name of the index")
    public record AliasSwitch(
            @Reported
            @Required
            @Size(min = 1, max = 255)
            @JsonPropertyDescription("The alias, for example the name of the index on the source.")
            String alias,

            @Reported @Required @Size(min = 1, max = 255) @JsonPropertyDescription("The index on the target.")
            String index) {}
}
