package dev.shardwright.api;

/**
 * CEL rules for a field {@code resources} with the requests and limits of a container.
 *
 * <p>Memory is a number or a text. Before Kubernetes 1.34, the cost estimate assumes 3 MiB for such a field, whatever its
 * maxLength. A rule for each of 30 pools can then afford one call that reads it as a text, and {@code string()} is such a
 * call. So the public rules are too expensive inside a list.
 */
public final class ResourceRules {
    static final String LIMIT = "self.resources.limits.memory";
    static final String NO_LIMIT = "!has(self.resources) || !has(self.resources.limits) || !has(" + LIMIT + ")";
    private static final String REQUEST = "self.resources.requests.memory";
    private static final String NO_REQUEST =
            "!has(self.resources) || !has(self.resources.requests) || !has(" + REQUEST + ")";

    static final String LIMIT_IS_QUANTITY = NO_LIMIT + " || type(" + LIMIT + ") == int || isQuantity(" + LIMIT + ")";
    static final String REQUEST_IS_QUANTITY =
            NO_REQUEST + " || type(" + REQUEST + ") == int || isQuantity(" + REQUEST + ")";

    public static final String QUANTITIES = "(" + LIMIT_IS_QUANTITY + ") && (" + REQUEST_IS_QUANTITY + ")";
    public static final String QUANTITIES_MESSAGE =
            "resources: every request and limit must be a quantity, for example cpu: 500m, memory: 2Gi";

    public static final String REQUEST_WITHIN_LIMIT =
            "!has(self.resources) || !has(self.resources.limits) || !has(self.resources.requests)"
                    + " || !has(self.resources.requests.memory) || !has(self.resources.limits.memory)"
                    + " || !isQuantity(string(self.resources.requests.memory))"
                    + " || !isQuantity(string(self.resources.limits.memory))"
                    + " || quantity(string(self.resources.requests.memory))"
                    + ".compareTo(quantity(string(self.resources.limits.memory))) <= 0";
    public static final String REQUEST_WITHIN_LIMIT_MESSAGE =
            "resources: a request must not be above its limit; for memory set both to the same value";

    private ResourceRules() {}
}
