package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.base.capacity.Prices;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The prices in a file of the user.
 *
 * @param managed the prices of a managed service; null if there is nothing to compare
 */
record PriceList(String currency, Prices selfManaged, Prices managed) {
    /** A number is always read as decimal, although 010 is 8 in YAML. */
    private static final Pattern NUMBER = Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,9})?");

    private static final int MOST_DIGITS = 100;

    static PriceList read(String name) {
        YamlFile file = YamlFile.read(name);
        String empty = file.text().isBlank() ? " is empty" : " has no prices";
        Node document = file.document()
                .orElseThrow(() ->
                        new InvalidInputException(name + empty + ": write for example selfManaged: {nodeHour: 0.25}"));
        Map<String, Node> fields = fields(file, document, "", PriceList.class);
        if (!fields.containsKey("selfManaged")) {
            throw file.problem(document, "selfManaged is missing: the prices of your own nodes and disks");
        }
        return new PriceList(
                currency(file, fields.get("currency")),
                prices(file, fields, "selfManaged"),
                fields.containsKey("managed") ? prices(file, fields, "managed") : null);
    }

    private static String currency(YamlFile file, Node value) {
        return switch (value) {
            case null -> "";
            case ScalarNode text -> text.getValue().strip();
            default -> throw file.problem(value, "currency: this must be a text, for example EUR");
        };
    }

    private static Prices prices(YamlFile file, Map<String, Node> providers, String provider) {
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
            throw file.problem(providers.get(provider), provider + ": " + e.getMessage());
        }
    }

    private static BigDecimal number(YamlFile file, Node value, String path) {
        String text =
                value instanceof ScalarNode scalar ? scalar.getValue().strip().replace("_", "") : "";
        if (!NUMBER.matcher(text).matches()) {
            throw file.problem(
                    value, path + ": this must be a number with a decimal point and no unit, for example 0.25");
        }
        if (text.length() > MOST_DIGITS || Math.abs(new BigDecimal(text).scale()) > MOST_DIGITS) {
            throw file.problem(value, path + ": " + text + " has too many digits");
        }
        return new BigDecimal(text).stripTrailingZeros();
    }

    /** The fields that have a value. A price that is misspelled or given twice must not be ignored. */
    private static Map<String, Node> fields(YamlFile file, Node node, String path, Class<?> type) {
        List<String> known = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        String place = path.isEmpty() ? "" : path + ": ";
        if (!(node instanceof MappingNode mapping)) {
            throw file.problem(
                    node, place + "this must have the fields " + String.join(", ", known) + ", each as name: value");
        }
        Map<String, Node> fields = new LinkedHashMap<>();
        for (NodeTuple field : mapping.getValue()) {
            Node key = field.getKeyNode();
            String name = key instanceof ScalarNode scalar ? scalar.getValue() : "without a name";
            if (!known.contains(name)) {
                // In {nodeHour: 0,5}, the comma ends the value.
                String comma = name.matches("[0-9]+") ? ". Write a decimal point, not a comma" : "";
                throw file.problem(
                        key, place + "unknown field " + name + ", known are " + String.join(", ", known) + comma);
            }
            if (fields.put(name, field.getValueNode()) != null) {
                throw file.problem(key, (path.isEmpty() ? "" : path + ".") + name + " is given twice: remove one");
            }
        }
        fields.values().removeIf(PriceList::isEmpty);
        return fields;
    }

    private static boolean isEmpty(Node value) {
        return value.getTag().equals(Tag.NULL)
                || (value instanceof ScalarNode scalar && scalar.getValue().isBlank());
    }
}
