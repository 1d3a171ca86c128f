package dev.shardwright.cli.sizing;

import dev.shardwright.cli.sizing.calculation.ClusterSize;
import dev.shardwright.cli.sizing.calculation.Prices;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** What the planned cluster costs, and what a managed service would cost. */
final class CostFigures {
    private static final BigDecimal MONTHS = BigDecimal.valueOf(12);

    private final PriceList prices;
    private final ClusterSize size;

    private CostFigures(PriceList prices, ClusterSize size) {
        this.prices = prices;
        this.size = size;
    }

    static List<Figure> of(PriceList prices, ClusterSize size) {
        CostFigures cost = new CostFigures(prices, size);
        List<Figure> figures = new ArrayList<>(cost.of("selfManaged", prices.selfManaged()));
        if (prices.managed() != null) {
            figures.addAll(cost.of("managed", prices.managed()));
            BigDecimal own = prices.selfManaged().perMonth(size).multiply(MONTHS);
            BigDecimal managed = prices.managed().perMonth(size).multiply(MONTHS);
            figures.add(cost.money(
                    "managedMinusSelfManagedPerYear",
                    managed.subtract(own),
                    text(managed) + " - " + text(own),
                    managed.compareTo(own) > 0
                            ? "The managed service costs more. Your own work is not in this sum, unless it is in"
                                    + " selfManaged.otherMonth."
                            : "The managed service does not cost more."));
        }
        return figures;
    }

    private List<Figure> of(String where, Prices price) {
        BigDecimal month = price.perMonth(size);
        return List.of(
                money(where + "CostPerMonth", month, formula(price), "With the prices in your file."),
                money(
                        where + "CostPerYear",
                        month.multiply(MONTHS),
                        MONTHS + " x " + text(month),
                        "A month has 730 hours."));
    }

    private String formula(Prices price) {
        List<String> parts = new ArrayList<>();
        add(parts, price.nodeHour(), size.dataNodes() + " data nodes x " + Prices.HOURS_PER_MONTH + " h x ");
        add(
                parts,
                size.dedicatedMasters() == 0 ? BigDecimal.ZERO : price.masterNodeHour(),
                size.dedicatedMasters() + " master nodes x " + Prices.HOURS_PER_MONTH + " h x ");
        add(parts, price.gbMonth(), Prices.gigabytes(size).toPlainString() + " GB x ");
        add(parts, price.otherMonth(), "");
        return String.join(" + ", parts);
    }

    private static void add(List<String> parts, BigDecimal price, String amount) {
        if (price.signum() != 0) {
            parts.add(amount + price.toPlainString());
        }
    }

    private Figure money(String name, BigDecimal value, String formula, String reason) {
        BigDecimal rounded = value.setScale(2, RoundingMode.HALF_UP);
        return new Figure(name, rounded, (rounded + " " + prices.currency()).strip(), formula, reason);
    }

    private static String text(BigDecimal value) {
        return value.setScale(2, RoundingMode.HALF_UP).toPlainString();
    }
}
