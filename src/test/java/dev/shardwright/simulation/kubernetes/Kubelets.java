package dev.shardwright.simulation.kubernetes;

import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.resources.pod.ReadinessProbe;
import dev.shardwright.cluster.trial.resources.TrialPod;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.simulation.Trace;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.SimElasticsearch;
import dev.shardwright.simulation.elasticsearch.Volumes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The scheduler and the kubelets: schedule, prepare, start and stop pods, and report their readiness and crashes. */
public final class Kubelets {
    /** The text of the scheduler for a pod that fits on no host. */
    public static final String NO_HOST = "no simulated host fits";

    private final VirtualClock clock;
    private final SeededRandom random;
    private final Trace trace;
    private final ObjectStore store;
    private final Hosts hosts;
    private final Volumes volumes;
    private final SimElasticsearch elasticsearch;
    private final Map<String, Running> running = new HashMap<>(); // by UID of the pod
    private final StorageClass storage;
    private final Events events;
    private final Set<String> earlierRevisions = new HashSet<>();
    private final Set<String> inHook = new HashSet<>(); // UIDs of pods
    private int addresses;
    private final Map<EsNode, Long> starting = new LinkedHashMap<>(); // since when
    private LongSupplier startTimes = () -> 0;
    private boolean reportsTimes;

    private record Running(EsNode node, String report, String ip, Instant since, boolean helperBroken) {
        PodStatus status(boolean ready) {
            PodStatus status = PodStatuses.running(report, ip, ready, since);
            return helperBroken ? PodStatuses.withBrokenHelper(status, ready) : status;
        }
    }

    /** Runs the pods of the store on the hosts. */
    public Kubelets(
            VirtualClock clock,
            SeededRandom random,
            Trace trace,
            ObjectStore store,
            Hosts hosts,
            Volumes volumes,
            StorageClass storage,
            Events events,
            SimElasticsearch elasticsearch) {
        this.clock = clock;
        this.random = random;
        this.trace = trace;
        this.store = store;
        this.hosts = hosts;
        this.volumes = volumes;
        this.storage = storage;
        this.events = events;
        this.elasticsearch = elasticsearch;
        store.watch(this::changed);
        elasticsearch.onReadiness(this::readiness);
    }

    /** From now on, the conditions of running pods say when they have changed. */
    public void reportTimes() {
        reportsTimes = true;
    }

    /** From now on, each process needs one of these numbers of milliseconds before it opens its ports. */
    public void letStartsTake(LongSupplier times) {
        startTimes = times;
    }

    /** The processes that have not opened their ports yet, and when each was started. */
    public Map<EsNode, Long> starting() {
        return Collections.unmodifiableMap(starting);
    }

    /** A host fails immediately, with all its processes. */
    public void lose(String host) {
        trace.log("kubernetes", "HOST LOST ", host);
        hosts.setUp(host, false);
        for (Pod pod : on(host)) {
            Optional<Running> process =
                    Optional.ofNullable(running.remove(pod.getMetadata().getUid()));
            process.ifPresent(r -> elasticsearch.vanish(r.node));
            process.ifPresent(r -> starting.remove(r.node));
            clock.after(random.between(35_000, 45_000), () -> store.current(pod)
                    .filter(p -> PodStatuses.isReady(p) && !hosts.isUp(host))
                    .ifPresent(p -> process.ifPresent(r -> report(p, r.status(false)))));
        }
    }

    /** Elasticsearch is killed, and the kubelet waits before it starts it again, as after a second crash. */
    public void crash(Pod pod) {
        Running process = running.remove(pod.getMetadata().getUid());
        if (process != null) {
            trace.log("kubelet", "CRASH of ", process.node.name());
            starting.remove(process.node);
            elasticsearch.stop(process.node);
            report(pod, PodStatuses.crashing(process.report, process.ip, "killed"));
            soon(10_000, 40_000, pod, this::start);
        }
    }

    /** The pod template of this revision is that of an earlier operator: its nodes do not name their hosts. */
    public void isOfEarlierOperator(String revision) {
        earlierRevisions.add(revision);
    }

    /** Deletes the Node object of a host that does not run. The garbage collector removes its pods a minute later. */
    public void deleteNode(String host) {
        trace.log("kubernetes", "NODE DELETED ", host);
        hosts.delete(host);
        clock.after(60_000, () -> {
            if (!hosts.exists(host)) {
                on(host).forEach(store::remove);
            }
        });
    }

    /** A failed host recovers: its terminating pods are removed, and its other pods start again. */
    public void bringBack(String host) {
        trace.log("kubernetes", "host back ", host);
        hosts.setUp(host, true);
        if (!hosts.exists(host)) {
            hosts.register(host);
        }
        for (Pod pod : on(host)) {
            if (pod.getMetadata().getDeletionTimestamp() != null) {
                store.remove(pod);
            } else {
                soon(500, 4_000, pod, this::start);
            }
        }
    }

    private void changed(Class<? extends HasMetadata> kind, HasMetadata object, boolean gone) {
        if (kind != Pod.class || gone || TrialPod.is((Pod) object)) {
            return;
        }
        Pod pod = (Pod) object;
        if (pod.getStatus() == null && pod.getMetadata().getDeletionTimestamp() == null) {
            report(pod, new PodStatus());
            soon(50, 1_000, pod, this::schedule);
        } else if (pod.getMetadata().getDeletionTimestamp() != null) {
            end(pod);
        }
    }

    private void schedule(Pod pod) {
        Optional<PersistentVolumeClaim> claim = store.get(
                        PersistentVolumeClaim.class,
                        Names.claim(pod.getMetadata().getName()))
                .filter(c -> StorageClass.capacity(c).isPresent());
        Optional<String> host =
                claim.flatMap(c -> hosts.place(pod, store.list(Pod.class), random, h -> storage.reaches(c, h, hosts)));
        if (host.isEmpty()) {
            waitIn(
                    pod,
                    PodStatuses.unschedulable(
                            claim.isEmpty() ? "pod has unbound immediate PersistentVolumeClaims" : NO_HOST),
                    this::schedule);
            return;
        }
        storage.usedOn(claim.orElseThrow(), host.get(), hosts);
        Pod placed = store.update(
                pod,
                p -> p.setSpec(
                        new PodSpecBuilder(p.getSpec()).withNodeName(host.get()).build()));
        soon(200, 3_000, placed, this::start);
    }

    private void start(Pod pod) {
        String host = pod.getSpec().getNodeName();
        if (!hosts.isUp(host)) {
            return;
        }
        Optional<PersistentVolumeClaim> claim = store.get(
                PersistentVolumeClaim.class, Names.claim(pod.getMetadata().getName()));
        String image = pod.getSpec().getContainers().getFirst().getImage();
        if (claim.isEmpty() || !pod.getSpec().getVolumes().stream().allMatch(this::canMount)) {
            soon(1_000, 2_000, pod, this::start);
        } else if (storage.failureOnHost().isPresent()) {
            events.warn(
                    pod,
                    storage.failureOnHost().get().reason(),
                    "failed for volume data: " + StorageClass.DRIVER_ERROR);
            waitIn(pod, PodStatuses.waiting("PodInitializing"), this::start);
        } else if (cannotBePulled(image)) {
            report(pod, PodStatuses.waiting("ImagePullBackOff"));
        } else {
            run(pod, image, claim.get());
        }
    }

    private void run(Pod pod, String image, PersistentVolumeClaim claim) {
        var volume = volumes.of(claim);
        boolean offered = pod.getSpec().getVolumes().stream()
                .anyMatch(v -> v.getName().equals("bootstrap") && v.getConfigMap() != null);
        Prepare prepare = Prepare.run(
                volume,
                offered
                        ? store.get(
                                ConfigMap.class,
                                Names.bootstrap(pod.getMetadata().getLabels().get(Labels.CLUSTER)))
                        : Optional.empty());
        NodeConfig config = NodeConfig.of(pod);
        Map<String, String> attributes = new HashMap<>();
        String host = pod.getSpec().getNodeName();
        if (config.zoned()) {
            Duration waited =
                    Duration.between(Instant.parse(pod.getMetadata().getCreationTimestamp()), clock.instant());
            Optional<ConfigMap> zones = store.get(
                    ConfigMap.class, Names.zones(pod.getMetadata().getLabels().get(Labels.CLUSTER)));
            Optional<String> zone = Prepare.zone(host, zones, volume, waited);
            if (zone.isEmpty()) {
                PodStatus status = waited.compareTo(Prepare.WAITS_FOR_ZONE) > 0
                        ? PodStatuses.unprepared("the zone of Kubernetes node " + host + " is not known")
                        : PodStatuses.waiting("PodInitializing");
                waitIn(pod, status, this::start);
                return;
            }
            attributes.put(EsNode.ZONE, zone.get());
        }
        if (config.namesHost()
                && !earlierRevisions.contains(pod.getMetadata().getAnnotations().get(Labels.REVISION))) {
            attributes.put(EsNode.HOST, host);
        }
        String tag = image.substring(image.lastIndexOf(':') + 1);
        // An image whose tag is no version has that of the spec.
        String version = ElasticVersion.parse(tag).isPresent()
                ? tag
                : pod.getMetadata().getAnnotations().get(Labels.VERSION);
        String ip = "10.0." + addresses / 250 + "." + (addresses++ % 250 + 1);
        Optional<String> refusal = config.valid() ? volume.refusal(version) : Optional.of("unknown setting");
        if (refusal.isPresent()) {
            report(pod, PodStatuses.crashing(prepare.report(), ip, refusal.get()));
            return;
        }
        EsNode node = new EsNode(
                pod.getMetadata().getName(),
                volume.startedBy(version),
                elasticsearch.newProcess(),
                version,
                config.roles(),
                volume,
                config.drainable(),
                initialMasters(pod).orElse(prepare.initialMasters()),
                Optional.of(pod.getMetadata().getUid()),
                attributes);
        Running process = new Running(
                node,
                prepare.report(),
                ip,
                clock.instant(),
                pod.getSpec().getContainers().stream().anyMatch(c -> cannotBePulled(c.getImage())));
        running.put(pod.getMetadata().getUid(), process);
        report(pod, process.status(false));
        trace.log("kubelet", "starts ", node.name(), ", ", version, ", ", prepare.report());
        if (ReadinessProbe.needsPort(pod.getSpec())) {
            elasticsearch.probeByPort(node);
        }
        long takes = startTimes.getAsLong();
        if (takes == 0) {
            elasticsearch.start(node);
            return;
        }
        starting.put(node, clock.now());
        clock.after(takes, () -> {
            if (starting.remove(node) != null) {
                elasticsearch.start(node);
            }
        });
    }

    static boolean cannotBePulled(String image) {
        return image.startsWith("nowhere/");
    }

    /** The environment variable cluster.initial_master_nodes overrides elasticsearch.yml, unless it is empty. */
    private static Optional<List<String>> initialMasters(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getEnv().stream()
                .filter(e -> e.getName().equals("cluster.initial_master_nodes"))
                .flatMap(e -> Stream.ofNullable(e.getValue()))
                .filter(value -> !value.isEmpty())
                .map(value -> List.of(value.split(",")))
                .findFirst();
    }

    private void readiness(EsNode node, boolean ready) {
        store.get(Pod.class, node.name())
                .filter(p -> Optional.ofNullable(running.get(p.getMetadata().getUid()))
                        .filter(r -> r.node == node)
                        .isPresent())
                .ifPresent(p -> soon(200, 1_500, p, now -> {
                    Running process = running.get(now.getMetadata().getUid());
                    if (process != null && process.node == node && elasticsearch.wasReportedReady(node) == ready) {
                        report(now, process.status(ready));
                    }
                }));
    }

    private void end(Pod pod) {
        String host = pod.getSpec().getNodeName();
        if (host != null && !hosts.isUp(host)) {
            return;
        }
        String uid = pod.getMetadata().getUid();
        Running serving = running.get(uid);
        long delay = serving != null && elasticsearch.isReady(serving.node) ? stopDelay(pod) : 0;
        if (delay == 0 && !inHook.contains(uid)) {
            stop(pod);
        } else if (inHook.add(uid)) {
            clock.after(delay, () -> {
                inHook.remove(uid);
                if (hosts.isUp(host)) {
                    stop(pod);
                }
            });
        }
    }

    /** For this number of milliseconds, the preStop hook keeps a node running that has a master. */
    private static long stopDelay(Pod pod) {
        String options = pod.getMetadata().getAnnotations().get(Labels.FILE + "stop.options");
        return 1_000 * Long.parseLong(options, 0, options.indexOf(' '), 10);
    }

    /** A paused process does not react to SIGTERM. It stops when it wakes, or is killed after the grace period. */
    private boolean ignoresSignal(Pod pod) {
        Running process = running.get(pod.getMetadata().getUid());
        return process != null
                && elasticsearch.pauses().has(process.node)
                && store.current(pod)
                        .filter(p -> clock.instant()
                                .isBefore(Instant.parse(p.getMetadata().getDeletionTimestamp())))
                        .isPresent();
    }

    private void stop(Pod pod) {
        if (ignoresSignal(pod)) {
            clock.after(1_000, () -> stop(pod));
            return;
        }
        Running process = running.remove(pod.getMetadata().getUid());
        if (process == null) {
            clock.after(random.between(50, 1_000), () -> store.current(pod).ifPresent(store::remove));
            return;
        }
        trace.log("kubelet", "stops ", process.node.name());
        starting.remove(process.node);
        elasticsearch.stop(process.node);
        clock.after(random.between(300, 8_000), () -> store.current(pod).ifPresent(store::remove));
    }

    private boolean canMount(Volume volume) {
        if (volume.getSecret() != null) {
            return store.get(Secret.class, volume.getSecret().getSecretName()).isPresent();
        }
        return volume.getConfigMap() == null
                || Boolean.TRUE.equals(volume.getConfigMap().getOptional())
                || store.get(ConfigMap.class, volume.getConfigMap().getName()).isPresent();
    }

    /** The pods of nodes on a host. */
    public List<Pod> on(String host) {
        return store.list(Pod.class).stream()
                .filter(p -> host.equals(p.getSpec().getNodeName()) && !TrialPod.is(p))
                .toList();
    }

    private void waitIn(Pod pod, PodStatus status, Consumer<Pod> retry) {
        if (!status.equals(pod.getStatus())) {
            report(pod, status);
        }
        soon(5_000, 10_000, pod, retry);
    }

    private void report(Pod pod, PodStatus status) {
        store.current(pod)
                .ifPresent(p -> store.update(
                        p,
                        copy -> copy.setStatus(
                                reportsTimes && "Running".equals(status.getPhase())
                                        ? PodStatuses.withTimes(
                                                status,
                                                p.getStatus(),
                                                hosts.isUp(p.getSpec().getNodeName()),
                                                clock.instant())
                                        : status)));
    }

    private void soon(int first, int last, Pod pod, Consumer<Pod> step) {
        clock.after(random.between(first, last), () -> store.current(pod)
                .filter(p -> p.getMetadata().getDeletionTimestamp() == null)
                .ifPresent(step));
    }
}
