package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.sizing.PriceFile.Value;
import dev.shardwright.cli.sizing.calculation.Prices;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The prices in a file of the user.
 *
 * @param managed the prices of a managed service; null if there is nothing to compare
 */
record PriceList(String currency, Prices selfManaged, Prices managed) {
    /** Matches a price. A number is always read as decimal, although 010 is 8 in YAML. */
    private static final Pattern NUMBER = Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,9})?");

    private static final int MOST_DIGITS = 100;

    static PriceList read(String name) {
        PriceFile file = new PriceFile(name);
        Value document = file.document();
        Map<String, Value> fields = fields(file, document, "", PriceList.class);
        if (!fields.containsKey("selfManaged")) {
            throw file.problem(document.place(), "selfManaged is missing: the prices of your own nodes and disks");
        }
        return new PriceList(
                currency(file, fields.get("currency")),
                prices(file, fields, "selfManaged"),
                fields.containsKey("managed") ? prices(file, fields, "managed") : null);
    }

    private static String currency(PriceFile file, Value value) {
        if (value != null && !value.node().isTextual()) {
            throw file.problem(value.place(), "currency: this must be a text, for example EUR");
        }
        return value == null ? "" : value.node().asText().strip();
    }

    private static Prices prices(PriceFile file, Map<String, Value> providers, String provider) {
        Map<String, BigDecimal> prices = new HashMap<>();
        fields(file, providers.get(provider), provider, Prices.class)
                .forEach((name, value) -> prices.put(name, number(file, value, provider + "." + name)));
        try {
            return new Prices(
                    prices.get("nodeHour"),
                    prices.get("masterNodeHour"),
                    prices.get("gbMonth"),
                    prices.get("otherMonth"));
        } catch (InvalidInputException e) {
            throw file.problem(providers.get(provider).place(), provider + ": " + e.getMessage());
        }
    }

    private static BigDecimal number(PriceFile file, Value value, String path) {
        String text = value.node().asText().strip().replace("_", "");
        if (!NUMBER.matcher(text).matches()) {
            throw file.problem(
                    value.place(), path + ": this must be a number with a decimal point and no unit, for example 0.25");
        }
        if (text.length() > MOST_DIGITS || Math.abs(new BigDecimal(text).scale()) > MOST_DIGITS) {
            throw file.problem(value.place(), path + ": " + text + " has too many digits");
        }
        return new BigDecimal(text).stripTrailingZeros();
    }

    /**
     * Returns the fields that have a value, and refuses unknown ones, because a misspelled price must not be ignored.
     */
    private static Map<String, Value> fields(PriceFile file, Value value, String path, Class<?> type) {
        List<String> known = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        String place = path.isEmpty() ? "" : path + ": ";
        if (!value.node().isObject()) {
            throw file.problem(
                    value.place(),
                    place + "this must have the fields " + String.join(", ", known) + ", each as name: value");
        }
        Map<String, Value> fields = file.fields(value.node());
        fields.forEach((name, field) -> {
            if (!known.contains(name)) {
                // In {nodeHour: 0,5}, the comma ends the value.
                String comma = name.matches("[0-9]+") ? ". Write a decimal point, not a comma" : "";
                throw file.problem(
                        field.place(),
                        place + "unknown field " + name + ", known are " + String.join(", ", known) + comma);
            }
        });
        fields.values().removeIf(PriceList::isEmpty);
        return fields;
    }

    private static boolean isEmpty(Value value) {
        return value.node().isNull()
                || (value.node().isTextual() && value.node().asText().isBlank());
    }
}
