package dev.shardwright.witness;

/** The claim of a Kibana: each pod behind its Service lets a user of the cluster in, and runs the stated version. */
final class KibanaCheck {
    private KibanaCheck() {}

    static void serves(Kubernetes kubernetes, PlainObject kibana) {
        ClientLogin login = ClientLogin.ofKibana(kubernetes, kibana);
        boolean settled = kibana.says("Reconciling", "False") && kibana.says("Stalled", "False");
        boolean paused = kibana.at("/spec/paused").asBoolean();
        String stated = kibana.text("/status/version");
        String wanted = settled && !paused ? kibana.at("/spec/version").asText(stated) : stated;
        Service.of(kubernetes, login, kibana.namespace(), kibana.name() + "-kibana-http")
                .useEach(pod -> {
                    String version = pod.get(kibana.text("/spec/basePath") + "/api/status")
                            .at("/version/number")
                            .asText();
                    if (!version.equals(wanted)) {
                        throw Objection.forNow("a pod runs the version " + version + ", not " + wanted);
                    }
                });
    }
}
