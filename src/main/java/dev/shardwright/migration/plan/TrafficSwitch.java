package dev.shardwright.migration.plan;

import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSide;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.ClusterDomain;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Remedies;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The Service that the application uses. It leads to the source or to the target. It has no owner, because the
 * application still needs it after the Migration was deleted.
 */
public record TrafficSwitch(Migration migration, ClusterDomain domain) {
    private static final String TYPE = "ExternalName";
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    public TrafficSwitch(Migration migration) {
        this(migration, ClusterDomain.current());
    }

    public boolean isWanted() {
        return migration.getSpec().cutover() != null
                && migration.getSpec().cutover().service() != null;
    }

    public String name() {
        return migration.getSpec().cutover().service().name();
    }

    /** Why a Service cannot lead to one of the clusters; empty if it can. */
    public Optional<String> problem() {
        return isWanted()
                ? problem("source", migration.getSpec().source())
                        .or(() -> problem("target", migration.getSpec().target()))
                        .or(this::samePlace)
                : Optional.empty();
    }

    /** A Service of the type ExternalName has no port. */
    private Optional<String> samePlace() {
        String host = host(migration.getSpec().source());
        return host.equals(host(migration.getSpec().target()))
                ? Optional.of("spec.cutover.service: source and target both have the host " + host
                        + ", so a Service cannot switch between them: remove cutover.service")
                : Optional.empty();
    }

    /** Whether a Service with this name exists and does not belong to this Migration. */
    public boolean isTaken(Optional<Service> there) {
        return there.filter(s -> !migration.getMetadata().getName().equals(label(s)))
                .isPresent();
    }

    /** The Migration whose name is in the label of a Service, if it is another one. */
    public Optional<String> otherOwner(Optional<Service> there) {
        return isTaken(there) ? Labels.label(there.orElseThrow(), Labels.MIGRATION) : Optional.empty();
    }

    /**
     * Why the Service cannot be used before the switch; empty if it can, or if it does not exist yet. The Service of an
     * earlier attempt is taken over while it points to the source. No advice deletes it, because the application uses it.
     *
     * @param owner the Migration of {@link #otherOwner}; empty if it does not exist
     */
    public Optional<Message> conflict(Optional<Service> there, Optional<Migration> owner) {
        if (!isWanted() || there.isEmpty()) {
            return Optional.empty();
        }
        boolean leadsToSource = pointsTo(migration.getSpec().source(), there);
        if (isTaken(there) && otherOwner(there).isEmpty()) {
            Message foreign = Message.of(
                    "Service " + name() + " was not created by a Migration, so the operator does not change it");
            return Optional.of(
                    leadsToSource
                            ? foreign.withRemedy(Remedies.kubectl(
                                    migration,
                                    "To allow that",
                                    "label",
                                    "service",
                                    name(),
                                    Labels.MIGRATION + "="
                                            + migration.getMetadata().getName()))
                            : foreign.withAdvice(edit("Set another name in spec.cutover.service")));
        }
        if (owner.isPresent() && isActive(owner.get())) {
            return Optional.of(Message.of("Service " + name() + " belongs to Migration "
                    + owner.get().getMetadata().getName() + ", which has not ended. Set its spec.cutover.move to"
                    + " RollBack: the Service then points to its source, and is taken over"));
        }
        return leadsToSource
                ? Optional.empty()
                : Optional.of(Message.of(
                        "Service " + name() + " does not point to the source, so the application may use other"
                                + " data. If the source has all documents, set the externalName of the Service to "
                                + host(migration.getSpec().source())));
    }

    /** A Migration that has switched can still switch back. */
    private static boolean isActive(Migration other) {
        MigrationStatus status = other.getStatus();
        return status != null && status.phase() != null && status.phase() != MigrationStatus.Phase.Ended;
    }

    /**
     * Why a client cannot reach both clusters with one URL; empty if it can. The Service changes only the host name.
     *
     * @param source how the operator connects to the source
     */
    public Optional<String> mismatch(Target source, Target target) {
        if (!isWanted()) {
            return Optional.empty();
        }
        String from = url(migration.getSpec().source(), source);
        String to = url(migration.getSpec().target(), target);
        return from.equals(to)
                ? Optional.empty()
                : Optional.of("spec.cutover.service: a Service changes only the host name, but clients need " + from
                        + " for the source and " + to + " for the target. "
                        + edit("Remove spec.cutover.service, and change the URL of the application after the switch"));
    }

    private String url(MigrationSide side, Target connection) {
        if (side.external() == null) {
            return (connection.tls() ? "https://" : "http://") + name() + ":" + Names.HTTP_PORT;
        }
        BaseUrl url = BaseUrl.of(side.external().url());
        return new BaseUrl(url.tls(), name(), url.port(), "").origin() + url.prefix();
    }

    /** The API server refuses a change of spec.cutover.service once the cutover has begun. */
    private String edit(String advice) {
        boolean isFixed = migration.getStatus() != null
                && migration.getStatus().startedAt() != null
                && migration.getSpec().cutover().move() != Cutover.Move.Wait;
        return isFixed ? "Set spec.cutover.move to RollBack, and create a new Migration. There: " + advice : advice;
    }

    /**
     * Whether the spec has a Service, and it leads to this cluster. It may have been written when the operator assumed another
     * cluster domain.
     */
    public boolean pointsTo(MigrationSide side, Optional<Service> there) {
        return isWanted()
                && there.map(Service::getSpec)
                        .filter(spec -> TYPE.equals(spec.getType()))
                        .map(ServiceSpec::getExternalName)
                        .filter(name -> name.equals(host(side)) || isInOtherDomain(name, side))
                        .isPresent();
    }

    private boolean isInOtherDomain(String name, MigrationSide side) {
        String service = shortHost(side);
        return service.endsWith(".svc")
                && (name + ".").startsWith(service + ".")
                && !name.equals(host(migration.getSpec().source()))
                && !name.equals(host(migration.getSpec().target()));
    }

    /**
     * The Service that must be written so that it belongs to this Migration and leads to this cluster; empty if it
     * already does. It has the
     * resourceVersion of the existing one, so that a Service that another client changes in the meantime is not overwritten.
     */
    public Optional<Service> pointingTo(MigrationSide side, Optional<Service> there) {
        if (!isWanted()) {
            return Optional.empty();
        }
        String host = host(side);
        boolean pointsThere = there.map(Service::getSpec)
                .filter(s -> TYPE.equals(s.getType()) && host.equals(s.getExternalName()))
                .isPresent();
        return pointsThere && !isTaken(there) ? Optional.empty() : Optional.of(service(host, there));
    }

    private Service service(String host, Optional<Service> there) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace(migration.getMetadata().getNamespace())
                .withName(name())
                .withResourceVersion(there.map(Service::getMetadata)
                        .map(ObjectMeta::getResourceVersion)
                        .orElse(null))
                .withLabels(Ownership.metadata(migration, name()).getLabels())
                .addToLabels(Labels.MIGRATION, migration.getMetadata().getName())
                .endMetadata()
                .withNewSpec()
                .withType(TYPE)
                .withExternalName(host)
                .endSpec()
                .build();
    }

    /** The name to which the Service points. It is a CNAME, so DNS does not complete the name. */
    public String host(MigrationSide side) {
        String host = shortHost(side);
        return host.endsWith(".svc") ? domain.qualify(host) : host;
    }

    private String shortHost(MigrationSide side) {
        return side.clusterRef() == null
                ? BaseUrl.of(side.external().url()).host().toLowerCase(Locale.ROOT) // Kubernetes takes no other
                : Names.httpService(side.clusterRef().name()) + "."
                        + migration.getMetadata().getNamespace() + ".svc";
    }

    private static String label(Service service) {
        return Labels.label(service, Labels.MIGRATION).orElse("");
    }

    private static Optional<String> problem(String field, MigrationSide side) {
        if (side.external() == null) {
            return Optional.empty();
        }
        try {
            return ADDRESS.matcher(BaseUrl.of(side.external().url()).host()).matches()
                    ? Optional.of("spec.cutover.service: a Service cannot point to an IP address: use a host name"
                            + " in spec." + field
                            + ".external.url, or remove cutover.service")
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of("spec." + field + ".external.url: " + e.getMessage());
        }
    }
}
