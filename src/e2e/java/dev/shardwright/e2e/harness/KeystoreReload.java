package dev.shardwright.e2e.harness;

/** The optional permission that the operator needs to reload the keystore of running nodes. */
public final class KeystoreReload {
    private static final String FLAG = "SECURE_SETTINGS_RELOAD";

    private KeystoreReload() {}

    /** Turns the reload on while the body runs. The class needs its {@link OwnOperator}. */
    public static void allowed(Operator operator, TestNamespace namespace, Runnable body) {
        new Permissions(operator, namespace).grant("secure-settings-reload/component");
        try {
            operator.with(FLAG, "true");
            body.run();
        } finally {
            operator.with(FLAG, null);
        }
    }
}
