package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the start time of the operator with the JVM flags of its image and without flags, and the time of a leader
 * change.
 */
final class StartSection implements Section {
    private static final String LEASE = "shardwright-operator";
    private static final int SECONDS = 2;

    @Override
    public String name() {
        return "start";
    }

    @Override
    public String title() {
        return "Start of the operator";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.withoutElasticsearch();
                TestNamespace namespace = installation.namespace("start")) {
            installation.operator().scale(0);
            List<Start> deployed = new ArrayList<>();
            List<Start> plain = new ArrayList<>();
            double[] memory = new double[2];
            for (int i = 0; i < BenchSetting.STARTS.number(); i++) {
                boolean last = i == BenchSetting.STARTS.number() - 1;
                memory[0] = deployed(installation, new FirstReconcile(namespace, "deployed-" + i), deployed, last);
                memory[1] = plain(installation, new FirstReconcile(namespace, "plain-" + i), plain, last);
            }
            List<Double> handovers = handovers(installation);
            return List.of(
                    Line.of("ready", "process start to ready, median", ready(deployed), "s")
                            .detail("runs: " + deployed),
                    Line.of(
                            "first-reconcile",
                            "process start to first reconcile, median",
                            reconciled(deployed),
                            "s",
                            Goal.atMost(SECONDS)),
                    Line.of("memory-idle", "resident memory without clusters", memory[0], "MB"),
                    Line.of(
                                    "handover",
                                    "leader's pod deleted: until another leads, median",
                                    Figures.median(handovers),
                                    "s",
                                    Goal.atMost(SECONDS))
                            .detail("runs: " + handovers),
                    Line.of("plain-ready", "plain `java -jar`, no flags: start to ready", ready(plain), "s")
                            .detail("runs: " + plain),
                    Line.of("plain-first-reconcile", "the same: to first reconcile", reconciled(plain), "s"),
                    Line.of("plain-memory-idle", "the same: resident memory without clusters", memory[1], "MB"));
        }
    }

    private record Start(double ready, double reconciled) {
        @Override
        public String toString() {
            return Figure.text(ready) + " and " + Figure.text(reconciled) + " s";
        }
    }

    private static double ready(List<Start> starts) {
        return Figures.median(starts.stream().map(Start::ready).toList());
    }

    private static double reconciled(List<Start> starts) {
        return Figures.median(starts.stream().map(Start::reconciled).toList());
    }

    private static double deployed(Installation installation, FirstReconcile first, List<Start> starts, boolean rest) {
        try (first) {
            deleteLease(installation);
            installation.operator().scaleWithoutWaiting(1);
            OperatorProcess process = FastWaiting.when("the process", () -> installation.operator().pods().stream()
                    .flatMap(p -> OperatorProcess.in(p).stream())
                    .findFirst());
            starts.add(start(process, OperatorEndpoint.of(process.address()), first));
            double memory = rest ? memory(first, process) : 0;
            installation.operator().scale(0);
            return memory;
        }
    }

    private static double plain(Installation installation, FirstReconcile first, List<Start> starts, boolean rest) {
        try (first) {
            deleteLease(installation);
            try (HostOperator operator = HostOperator.start()) {
                starts.add(start(operator.process(), operator.endpoint(), first));
                return rest ? memory(first, operator.process()) : 0;
            }
        }
    }

    private static Start start(OperatorProcess process, OperatorEndpoint endpoint, FirstReconcile first) {
        Instant ready =
                FastWaiting.when("ready", () -> endpoint.ready() ? Optional.of(Instant.now()) : Optional.empty());
        Instant began = process.started();
        Start start = new Start(FastWaiting.seconds(began, ready), FastWaiting.seconds(began, first.await()));
        Console.print("  ready and first reconcile after " + start);
        return start;
    }

    /** Deletes the cluster, and returns the memory of the idle operator. */
    private static double memory(FirstReconcile first, OperatorProcess process) {
        first.close();
        Pause.of("without clusters", BenchSetting.REST.seconds());
        return process.memory();
    }

    /** Deletes the lease of the previous operator, so that the next one does not wait for it. */
    private static void deleteLease(Installation installation) {
        installation
                .client()
                .leases()
                .inNamespace(Operator.NAMESPACE)
                .withName(LEASE)
                .delete();
    }

    private static List<Double> handovers(Installation installation) {
        installation.operator().scale(2);
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < BenchSetting.HANDOVERS.number(); i++) {
            String leader = FastWaiting.when("a leader", () -> leader(installation));
            Instant stopped = Instant.now();
            installation
                    .client()
                    .pods()
                    .inNamespace(Operator.NAMESPACE)
                    .withName(leader)
                    .delete();
            FastWaiting.when("another leader", () -> leader(installation).filter(l -> !l.equals(leader)));
            seconds.add(FastWaiting.seconds(stopped, Instant.now()));
            Console.print("  another leads after %.2f s".formatted(seconds.getLast()));
            installation.operator().awaitReady();
        }
        return seconds;
    }

    /** The pod that holds the lease. */
    private static Optional<String> leader(Installation installation) {
        Lease lease = installation
                .client()
                .leases()
                .inNamespace(Operator.NAMESPACE)
                .withName(LEASE)
                .get();
        return Optional.ofNullable(lease)
                .map(l -> l.getSpec().getHolderIdentity())
                .filter(holder -> !holder.isBlank());
    }
}
