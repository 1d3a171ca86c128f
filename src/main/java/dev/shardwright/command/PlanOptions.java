package dev.shardwright.command;

import dev.shardwright.capacity.InvalidInputException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The options on a command line: {@code --daily 100GB}, {@code --daily=100GB}, {@code --daily 100 GB}. */
final class PlanOptions {
    /** A dash and a digit begin a negative number, which is a value. */
    private static final Pattern OPTION = Pattern.compile("(?s)\\p{Pd}[^0-9].*");

    /** Word processors replace two hyphens with such a dash. */
    private static final Pattern LONG_DASH = Pattern.compile("(?s)[\\p{Pd}&&[^-]].*");

    private final Map<PlanOption, String> values = new EnumMap<>(PlanOption.class);

    PlanOptions(List<String> arguments) {
        int next = 0;
        while (next < arguments.size()) {
            String[] parts = arguments.get(next++).split("=", 2);
            PlanOption option = PlanOption.find(parts[0]).orElseThrow(() -> unknown(parts[0]));
            List<String> words = new ArrayList<>(List.of(parts).subList(1, parts.length));
            while (next < arguments.size()
                    && !OPTION.matcher(arguments.get(next)).matches()) {
                words.add(arguments.get(next++));
            }
            String typed = String.join(" ", words);
            String value = (option == PlanOption.Prices ? typed : InvisibleCharacter.withNormalSpaces(typed)).strip();
            if (option.hasValue() == value.isEmpty()) {
                throw new InvalidInputException(
                        option.hasValue()
                                ? option.flag() + " needs a value, for example " + option.example()
                                : option.flag() + " has no value: remove " + value);
            }
            if (values.put(option, value) != null) {
                throw new InvalidInputException(option.flag() + " is given twice");
            }
        }
    }

    private static InvalidInputException unknown(String option) {
        return new InvalidInputException(
                LONG_DASH.matcher(option).matches()
                        ? option + " begins with a long dash: type two hyphens, as in " + PlanOption.Daily.flag()
                        : InvisibleCharacter.in(option).orElse("unknown option " + option + ": see plan --help"));
    }

    boolean has(PlanOption option) {
        return values.containsKey(option);
    }

    <T> Optional<T> value(PlanOption option, Function<String, T> parser) {
        return Optional.ofNullable(values.get(option)).map(text -> {
            try {
                return parser.apply(text);
            } catch (InvalidInputException e) {
                throw new InvalidInputException(option.flag() + ": " + e.getMessage());
            }
        });
    }

    <T> T required(PlanOption option, Function<String, T> parser) {
        return value(option, parser)
                .orElseThrow(() ->
                        new InvalidInputException(option.flag() + " is missing, for example " + option.example()));
    }

    /** The value of an option that is a whole number. */
    Optional<Integer> number(PlanOption option, int least, int most) {
        return value(option, text -> {
            if (!text.matches("-?[0-9]{1,9}") || Integer.parseInt(text) < least || Integer.parseInt(text) > most) {
                throw new InvalidInputException("'" + text + "' is not a whole number from " + least + " to " + most);
            }
            return Integer.parseInt(text);
        });
    }

    /** Refuses options that have no effect for this data. */
    void allowOnly(PlanOption.Use use) {
        values.keySet().stream()
                .filter(option -> option.use() != use && option.use() != PlanOption.Use.Both)
                .findFirst()
                .ifPresent(option -> {
                    throw new InvalidInputException(option.flag() + " cannot be used together with "
                            + (use == PlanOption.Use.TimeBased ? PlanOption.Daily : PlanOption.SearchSize).flag()
                            + ": see plan --help");
                });
    }
}
