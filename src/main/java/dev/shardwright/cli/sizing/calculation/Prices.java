package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import java.math.BigDecimal;
import java.util.stream.Stream;

/**
 * What nodes and disks cost with one provider. Without a price, a part costs nothing.
 *
 * @param nodeHour one data node for one hour
 * @param masterNodeHour one node that is only a master node for one hour; as much as a data node if it is missing
 * @param gbMonth one GB of disk for one month
 * @param otherMonth everything else in one month, or all of it if the provider has named a single price
 */
public record Prices(BigDecimal nodeHour, BigDecimal masterNodeHour, BigDecimal gbMonth, BigDecimal otherMonth) {
    /** A twelfth of 365 days. */
    public static final BigDecimal HOURS_PER_MONTH = BigDecimal.valueOf(730);

    public Prices {
        if (nodeHour == null && otherMonth == null) {
            throw new InvalidInputException("nodeHour is missing: the price of one data node for one hour");
        }
        nodeHour = orZero(nodeHour);
        masterNodeHour = masterNodeHour == null ? nodeHour : masterNodeHour;
        gbMonth = orZero(gbMonth);
        otherMonth = orZero(otherMonth);
        if (Stream.of(nodeHour, masterNodeHour, gbMonth, otherMonth).anyMatch(price -> price.signum() < 0)) {
            throw new InvalidInputException("a price is below 0");
        }
    }

    public BigDecimal perMonth(ClusterSize size) {
        BigDecimal nodesHour = nodeHour.multiply(BigDecimal.valueOf(size.dataNodes()))
                .add(masterNodeHour.multiply(BigDecimal.valueOf(size.dedicatedMasters())));
        return nodesHour
                .multiply(HOURS_PER_MONTH)
                .add(gbMonth.multiply(gigabytes(size)))
                .add(otherMonth);
    }

    public static BigDecimal gigabytes(ClusterSize size) {
        return BigDecimal.valueOf(size.disks().bytes())
                .divide(BigDecimal.valueOf(ByteSize.GB.bytes()))
                .stripTrailingZeros();
    }

    private static BigDecimal orZero(BigDecimal price) {
        return price == null ? BigDecimal.ZERO : price;
    }
}
