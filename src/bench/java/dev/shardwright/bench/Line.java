package dev.shardwright.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;

/**
 * One figure.
 *
 * @param id     identifies the figure in the plot; unique in its section
 * @param what   what was measured, in words
 * @param figure the value
 * @param unit   of the value; empty for plain numbers
 * @param goal   the goal as text; null if there is no goal
 * @param met    whether the goal is met; null if there is no goal
 * @param eck    the figure of ECK on the same kind of machine; null if it was not measured
 * @param detail the data behind the figure, such as the single runs; can be null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Line(
        String id, String what, BigDecimal figure, String unit, String goal, Boolean met, String eck, String detail) {

    static Line of(String id, String what, double figure, String unit) {
        return new Line(id, what, Figure.rounded(figure), unit, null, null, null, null);
    }

    /** A figure with a goal. The goal is checked against the exact figure, not the rounded one. */
    static Line of(String id, String what, double figure, String unit, Goal goal) {
        boolean met = goal.test().test(figure);
        return new Line(id, what, Figure.rounded(figure), unit, goal.words(), met, null, null);
    }

    Line eck(String figures) {
        return new Line(id, what, figure, unit, goal, met, figures, detail);
    }

    Line detail(String text) {
        return new Line(id, what, figure, unit, goal, met, eck, text);
    }

    /** Value and unit. */
    String shown() {
        return figure.toPlainString() + (unit.isEmpty() ? "" : " " + unit);
    }
}
