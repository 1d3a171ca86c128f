package dev.shardwright.kibana;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaStatus;
import dev.shardwright.certificates.CertificateChecks;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.DeletedClusters;
import dev.shardwright.connection.StartupGracePeriod;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.apply.Applier;
import dev.shardwright.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.kubernetes.apply.KubernetesApi;
import dev.shardwright.kubernetes.cache.LabelledObjects;
import dev.shardwright.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.kubernetes.reconcile.ChangeSignal;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import dev.shardwright.kubernetes.status.Conditions;
import dev.shardwright.kubernetes.status.ErrorReporter;
import dev.shardwright.kubernetes.status.EventWriter;
import dev.shardwright.kubernetes.status.StatusApply;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reconciles a Kibana. The work is in {@link KibanaReconciliation}. */
@ControllerConfiguration(
        name = "kibana",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class KibanaReconciler implements Reconciler<Kibana>, AutoCloseable {
    private static final List<Class<? extends HasMetadata>> KINDS =
            List.of(Deployment.class, Pod.class, Service.class, Secret.class);

    private final KubernetesClient client;
    private final InstantSource clock;
    private final ClusterDirectory directory;
    private final String registry;
    private final ChangeSignal<Kibana> signal = new ChangeSignal<>(this::forget);
    private final NamedSecrets secrets;
    private final ClusterPoll poll;
    private final StatusApply<Kibana, KibanaStatus> statuses;
    private final EventWriter events;
    private final ErrorReporter<Kibana, KibanaStatus> errors;
    private KibanaContext tools;

    /**
     * Creates the reconciler.
     *
     * @param directory the ElasticClusters that this operator manages
     * @param registry the registry of the official images, if it is not the public one
     */
    public KibanaReconciler(
            KubernetesClient client,
            InstantSource clock,
            ClusterDirectory directory,
            @ConfigProperty(name = "shardwright.container-registry") String registry) {
        this.client = client;
        this.clock = clock;
        this.directory = directory;
        this.registry = registry.replaceAll("/+$", "");
        this.secrets = new NamedSecrets(client, signal::changed);
        this.poll = new ClusterPoll(clock, signal::changed);
        this.statuses = new StatusApply<>(client, Kibana::new);
        this.events = new EventWriter(client);
        this.errors = new ErrorReporter<>(client, clock, Kibana::new, KibanaStatus.class, "Ready");
    }

    @Override
    public List<EventSource<?, Kibana>> prepareEventSources(EventSourceContext<Kibana> context) {
        LabelledObjects<Kibana> objects = new LabelledObjects<>(context, Kibana.class, Labels.KIBANA);
        KINDS.forEach(kind -> objects.add(kind, Labels.KIBANA, object -> {}));
        KubernetesApi api = new ClientKubernetesApi(client);
        tools = new KibanaContext(
                client,
                api,
                new Applier(api, objects),
                objects,
                secrets,
                new ClusterResolver(directory),
                poll,
                new StartupGracePeriod(clock, new DeletedClusters(client)::isGone),
                new CertificateChecks(),
                registry);
        directory.onChange(context.getPrimaryCache(), signal::changed);
        List<EventSource<?, Kibana>> sources = new ArrayList<>(objects.sources());
        sources.add(signal);
        return sources;
    }

    @Override
    public UpdateControl<Kibana> reconcile(Kibana kibana, Context<Kibana> context) {
        return errors.unreadable(kibana, context).orElseGet(() -> {
            if (kibana.isMarkedForDeletion()) {
                return UpdateControl.noUpdate(); // Kubernetes deletes its objects
            }
            Instant now = clock.instant();
            KibanaReconciliation.Result result = new KibanaReconciliation(tools, kibana, now).run();
            result.status().filter(status -> !status.equals(kibana.getStatus())).ifPresent(status -> {
                statuses.write(kibana, status, context);
                writeEvents(kibana, status, now);
            });
            return UpdateControl.<Kibana>noUpdate().rescheduleAfter(result.next());
        });
    }

    /** An event for each new reason of Ready, and for each new problem. */
    private void writeEvents(Kibana kibana, KibanaStatus status, Instant now) {
        for (Condition condition : status.conditions()) {
            boolean isProblem = condition.getType().equals("Stalled")
                    && condition.getStatus().equals("True");
            boolean isNew = Conditions.find(kibana, condition.getType())
                    .filter(c -> c.getReason().equals(condition.getReason()))
                    .isEmpty();
            if (isNew && (isProblem || (condition.getType().equals("Ready") && !isActionNeeded(condition)))) {
                events.write(
                        kibana,
                        isProblem ? EventWriter.Type.Warning : EventWriter.Type.Normal,
                        condition::getReason,
                        condition.getMessage(),
                        now);
            }
        }
    }

    private static boolean isActionNeeded(Condition ready) {
        return KibanaReason.valueOf(ready.getReason()).isActionNeeded();
    }

    @Override
    public ErrorStatusUpdateControl<Kibana> updateErrorStatus(Kibana kibana, Context<Kibana> context, Exception error) {
        return errors.failed(kibana, context, error);
    }

    private void forget(ResourceID id) {
        secrets.forget(id);
        poll.forget(id);
        tools.applier().forget(id);
    }

    @Override
    @PreDestroy
    public void close() {
        secrets.close();
    }
}
