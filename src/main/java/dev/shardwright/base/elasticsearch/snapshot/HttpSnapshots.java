package dev.shardwright.base.elasticsearch.snapshot;

import co.elastic.clients.elasticsearch.cluster.RerouteRequest;
import co.elastic.clients.elasticsearch.features.ResetFeaturesRequest;
import co.elastic.clients.elasticsearch.snapshot.RestoreResponse;
import co.elastic.clients.elasticsearch.snapshot.VerifyRepositoryRequest;
import co.elastic.clients.json.JsonData;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Outcome.Refused;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Reply.Answer;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.answer.Requests;
import dev.shardwright.base.elasticsearch.http.ExactNameClient;
import dev.shardwright.base.elasticsearch.http.Limits.Kind;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests about repositories and snapshots. */
public interface HttpSnapshots extends SnapshotApi {
    String NO_REPOSITORY = "repository_missing_exception";
    String NO_SNAPSHOT = "snapshot_missing_exception";
    Map<String, String> SERVER_TIMEOUTS = Map.of("master_timeout", "20s");

    /** The expressions that select no index. An empty list would mean all indices. */
    List<String> NO_INDICES = List.of("*", "-*");

    List<String> NO_FEATURES = List.of("none");

    /** The connection to the cluster. */
    ExactNameClient client();

    /**
     * Reads the identity at the root of the address. Some distributions do not answer there, so the same information is
     * then read from the cluster state and the master.
     */
    @Override
    default Reply<ServerIdentity> identity() {
        String cluster = "/_cluster/state/version?master_timeout=3s&filter_path=cluster_name,cluster_uuid";
        String master = "/_nodes/_master?timeout=3s&filter_path=nodes.*.version"; // the master restores
        Reply<ServerIdentity> identity =
                client().ask(Request.get("/", ServerIdentity.Root.class, ServerIdentity.Root::identity));
        return identity instanceof Failure<ServerIdentity> failure && failure.problem() == FailureKind.UNEXPECTED
                ? client().ask(Request.get(cluster, ServerIdentity.Cluster.class, named -> named))
                        .then(named -> client().ask(Request.get(master, ServerIdentity.Master.class, named::identity)))
                : identity;
    }

    @Override
    default Reply<Outcome<Done>> putRepository(String name, String type, Map<String, String> settings) {
        ObjectNode repository = JsonNodeFactory.instance.objectNode().put("type", type);
        ObjectNode inner = repository.putObject("settings");
        new TreeMap<>(settings).forEach(inner::put);
        String path = path(name) + "?verify=false&master_timeout=20s&timeout=20s";
        return client().askRefusable(Kind.SLOW, Request.put(path, repository).forUser(), name);
    }

    @Override
    default Reply<Optional<RepositoryInfo>> repository(String name) {
        Request<Optional<RepositoryInfo>> request = Request.getMap(
                path(name) + "?master_timeout=3s",
                SnapshotJson.Repository.class,
                repositories -> Optional.of(SnapshotJson.Repository.info(repositories, name)));
        return client().ask(request.whenMissing(NO_REPOSITORY, Optional.empty()), name);
    }

    @Override
    default Reply<Map<String, RepositoryInfo>> repositories() {
        return client().ask(Request.getMap(
                "/_snapshot?master_timeout=3s", SnapshotJson.Repository.class, SnapshotJson.Repository::all));
    }

    @Override
    default Reply<Outcome<Done>> deleteRepository(String name) {
        Request<Done> request = Request.confirmed(Map.of("master_timeout", "3s", "timeout", "3s"), es -> es.snapshot()
                .deleteRepository(delete -> delete.name(name))
                .acknowledged());
        return client().askRefusable(Kind.USUAL, request.whenMissing(NO_REPOSITORY, new Done()), name);
    }

    /**
     * Verifies a repository, or only lists its snapshots if it is one of Amazon. A verification writes files, and only
     * Amazon can write to its own repositories, so it is sufficient that the master can read them.
     */
    @Override
    default Reply<Outcome<List<VerifiedNode>>> verifyRepository(String name) {
        if (SnapshotJson.isOfAmazon(name)) {
            return Outcome.map(listSnapshots(name), all -> List.of(new VerifiedNode("master", "master")));
        }
        var verify = VerifyRepositoryRequest.of(request ->
                request.name(name).masterTimeout(time -> time.time("20s")).timeout(time -> time.time("20s")));
        return client().askRefusable(
                        Kind.SLOW,
                        Request.checked(
                                VerifyRepositoryRequest._ENDPOINT,
                                verify,
                                SnapshotJson.Verified.class,
                                SnapshotJson.Verified::list),
                        name);
    }

    @Override
    default Reply<Outcome<Done>> startSnapshot(String repository, String name, NewSnapshot snapshot) {
        Map<String, JsonData> metadata = new TreeMap<>();
        snapshot.metadata().forEach((key, value) -> metadata.put(key, JsonData.of(value)));
        List<String> indices = snapshot.indices().isEmpty() ? NO_INDICES : snapshot.indices();
        List<String> features =
                snapshot.featureStates().isEmpty() && !snapshot.globalState() ? NO_FEATURES : snapshot.featureStates();
        return client().askRefusable(
                        Kind.SLOW,
                        Request.confirmed(SERVER_TIMEOUTS, es -> es.snapshot()
                                        .create(create -> {
                                            // Without this list, the snapshot has all features that belong to the
                                            // global state.
                                            if (!features.isEmpty()) {
                                                create.featureStates(features);
                                            }
                                            return create.repository(repository)
                                                    .snapshot(name)
                                                    .waitForCompletion(false)
                                                    .indices(indices)
                                                    .ignoreUnavailable(snapshot.ignoreUnavailable())
                                                    .partial(snapshot.partial())
                                                    .includeGlobalState(snapshot.globalState())
                                                    .metadata(metadata);
                                        })
                                        .accepted())
                                .forUser(),
                        repository,
                        name);
    }

    @Override
    default Reply<Outcome<Optional<SnapshotInfo>>> snapshot(String repository, String name) {
        Request<Optional<SnapshotInfo>> request = Request.get(
                path(repository, name) + "?master_timeout=3s",
                SnapshotJson.Snapshots.class,
                snapshots -> Optional.of(snapshots.only(name)));
        return client().askRefusable(Kind.SLOW, request.whenMissing(NO_SNAPSHOT, Optional.empty()), repository, name);
    }

    /**
     * Lists the snapshots with index_names=false, so that the master does not collect names that it then filters out.
     * Servers before 8.3 refuse that parameter, and get a request without it.
     */
    @Override
    default Reply<Outcome<List<ListedSnapshot>>> listSnapshots(String repository) {
        Request<List<ListedSnapshot>> request = Request.get(
                path(repository) + "/_all?master_timeout=3s&verbose=false&index_names=false",
                SnapshotJson.Listed.class,
                SnapshotJson.Listed::list);
        return unlessUnsupported(
                client().askRefusable(Kind.TABLE, request, repository),
                () -> filteredList(repository, "verbose=false"));
    }

    private static <T> Reply<Outcome<T>> unlessUnsupported(
            Reply<Outcome<T>> reply, Supplier<Reply<Outcome<T>>> otherwise) {
        return reply instanceof Answer<Outcome<T>>(Refused<T>(var why)) && why.status() == 400
                ? otherwise.get()
                : reply;
    }

    @Override
    default Reply<Outcome<Set<String>>> snapshotUuids(String repository) {
        return Outcome.map(listSnapshots(repository), HttpSnapshots::uuids);
    }

    @Override
    default Reply<Outcome<Set<String>>> snapshotUuidsSince(String repository, Instant start) {
        return Outcome.map(
                filteredList(repository, "sort=start_time&from_sort_value=" + start.toEpochMilli()),
                HttpSnapshots::uuids);
    }

    private static Set<String> uuids(List<ListedSnapshot> snapshots) {
        return snapshots.stream().map(ListedSnapshot::uuid).collect(Collectors.toUnmodifiableSet());
    }

    private Reply<Outcome<List<ListedSnapshot>>> filteredList(String repository, String query) {
        String path = path(repository) + "/_all?master_timeout=3s&" + query
                + "&filter_path=failures,snapshots.snapshot,snapshots.uuid,snapshots.state";
        return client().askRefusable(
                        Kind.TABLE,
                        Request.get(path, SnapshotJson.Filtered.class, SnapshotJson.Filtered::list),
                        repository);
    }

    @Override
    default Reply<Outcome<List<SnapshotSummary>>> snapshotSummaries(String repository, List<String> names) {
        String query = "?master_timeout=3s&ignore_unavailable=true&filter_path=snapshots.snapshot,snapshots.uuid,"
                + "snapshots.state,snapshots.feature_states.feature_name,snapshots.include_global_state,"
                + "snapshots.version,snapshots.start_time_in_millis,snapshots.end_time_in_millis,snapshots.metadata";
        return client().askAll(
                        ExactNameClient.parts(names).stream()
                                .map(part -> Request.get(
                                                path(repository) + "/" + ExactNameClient.encoded(part) + query,
                                                SnapshotJson.Summaries.class,
                                                SnapshotJson.Summaries::list)
                                        .as(Kind.TABLE))
                                .toList(),
                        Stream.concat(Stream.of(repository), names.stream()).toList());
    }

    @Override
    default Reply<Map<String, List<String>>> repositoryPaths() {
        return client().ask(Request.get(
                "/_nodes/settings?timeout=3s&filter_path=nodes.*.name,nodes.*.settings.path.repo",
                SnapshotJson.Nodes.class,
                SnapshotJson.Nodes::repositoryPaths));
    }

    @Override
    default Reply<Outcome<Optional<SnapshotProgress>>> progress(String repository, String name) {
        Request<Optional<SnapshotProgress>> request = Request.get(
                path(repository, name) + "/_status?master_timeout=3s&filter_path=snapshots.snapshot,"
                        + "snapshots.uuid,snapshots.state,snapshots.shards_stats,snapshots.stats",
                SnapshotJson.Statuses.class,
                statuses -> Optional.of(statuses.only(name)));
        return client().askRefusable(Kind.SLOW, request.whenMissing(NO_SNAPSHOT, Optional.empty()), repository, name);
    }

    /**
     * Reads the sizes from the details of the snapshot, or else from its status, which reads a file for each shard.
     * OpenSearch, and Elasticsearch before 7.13, have the sizes only in the status.
     */
    @Override
    default Reply<Outcome<Map<String, Long>>> indexSizes(String repository, String name) {
        return unlessUnsupported(
                sizes(repository, name, "?index_details=true&filter_path=snapshots.index_details.*.size_in_bytes"),
                () -> sizes(repository, name, "/_status?filter_path=snapshots.indices.*.stats.total"));
    }

    @Override
    default Reply<Outcome<Map<String, Integer>>> shardCounts(String repository, String name) {
        return client().askRefusable(
                        Kind.TABLE,
                        Request.get(
                                path(repository, name)
                                        + "?index_details=true&filter_path=snapshots.index_details.*.shard_count&master_timeout=3s",
                                SnapshotJson.Sizes.class,
                                SnapshotJson.Sizes::shardsByIndex),
                        repository,
                        name);
    }

    private Reply<Outcome<Map<String, Long>>> sizes(String repository, String name, String query) {
        return client().askRefusable(
                        Kind.TABLE,
                        Request.get(
                                path(repository, name) + query + "&master_timeout=3s",
                                SnapshotJson.Sizes.class,
                                SnapshotJson.Sizes::byIndex),
                        repository,
                        name);
    }

    @Override
    default Reply<Outcome<Done>> deleteSnapshot(String repository, String name) {
        Request<Done> request = Request.confirmed(SERVER_TIMEOUTS, es -> es.snapshot()
                .delete(delete -> delete.repository(repository).snapshot(name))
                .acknowledged());
        return client().askRefusable(Kind.SLOW, request.whenMissing(NO_SNAPSHOT, new Done()), repository, name);
    }

    /**
     * Starts a restore, with only the features that it names. By default, the global state includes the state of
     * features, so {@code none} is requested if it names no feature. A server without feature states refuses that
     * parameter, and gets the request again without it.
     */
    @Override
    default Reply<Outcome<Done>> startRestore(String repository, String snapshot, NewRestore restore) {
        if (restore.isEmpty()) {
            return Reply.failure(
                    FailureKind.UNEXPECTED,
                    "The request was not sent: a restore without indices would restore all of them.");
        }
        boolean refuseFeatures = restore.featureStates().isEmpty() && restore.globalState();
        Reply<Outcome<Done>> reply =
                startRestore(repository, snapshot, restore, refuseFeatures ? NO_FEATURES : restore.featureStates());
        return refuseFeatures
                        && reply instanceof Answer<Outcome<Done>>(Refused<Done>(ErrorResponse error))
                        && error.status() == 400
                        && error.reason().equals("Unknown parameter feature_states")
                ? startRestore(repository, snapshot, restore, List.of())
                : reply;
    }

    private Reply<Outcome<Done>> startRestore(
            String repository, String snapshot, NewRestore wanted, List<String> features) {
        Request<Done> request = Request.confirmed(
                        SERVER_TIMEOUTS,
                        es -> hasStarted(es.snapshot().restore(restore -> {
                            wanted.renaming().ifPresent(name -> restore.renamePattern(name.pattern())
                                    .renameReplacement(name.replacement()));
                            if (!features.isEmpty()) {
                                restore.featureStates(features);
                            }
                            if (!wanted.settings().isEmpty()) {
                                restore.indexSettings(settings -> {
                                    wanted.settings()
                                            .forEach((key, value) -> settings.otherSettings(key, JsonData.of(value)));
                                    return settings;
                                });
                            }
                            if (!wanted.leftOut().isEmpty()) {
                                restore.ignoreIndexSettings(wanted.leftOut());
                            }
                            return restore.repository(repository)
                                    .snapshot(snapshot)
                                    .waitForCompletion(false)
                                    .indices(wanted.indices().isEmpty() ? NO_INDICES : wanted.indices())
                                    .ignoreUnavailable(false)
                                    .partial(wanted.partial())
                                    .includeAliases(wanted.aliases())
                                    .includeGlobalState(wanted.globalState());
                        })))
                .forUser();
        return client().askRefusable(
                        Kind.SLOW,
                        request,
                        Stream.concat(Stream.of(repository, snapshot), wanted.indices().stream())
                                .toArray(String[]::new));
    }

    /**
     * Whether the server has accepted the restore. A restore without shards has ended at once, and the server answers
     * with its result instead.
     */
    private static boolean hasStarted(RestoreResponse answer) {
        return Boolean.TRUE.equals(answer.accepted())
                || (answer.snapshot() != null && answer.snapshot().indices().isEmpty());
    }

    @Override
    default Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
        return change(Request.put("/_cluster/settings?master_timeout=20s&timeout=20s", update.body()));
    }

    @Override
    default Reply<Outcome<Done>> resetPersistentSettings(Set<String> keys) {
        return updateSettings(new SettingsUpdate(
                keys.stream().collect(Collectors.toMap(key -> key, key -> Optional.empty())), Map.of()));
    }

    @Override
    default Reply<Outcome<Done>> deleteLegacyTemplates() {
        Request<List<String>> names = Request.getMap(
                        "/_template?master_timeout=3s&filter_path=*.order", JsonNode.class, StandbyMarkJson::others)
                .as(Kind.TABLE);
        return Requests.untilRefusal(requests -> {
            for (String name : requests.accepted(client().ask(names.refusable()))) {
                requests.accepted(deleteLegacyTemplate(name));
            }
            return new Done();
        });
    }

    private Reply<Outcome<Done>> deleteLegacyTemplate(String name) {
        return change(
                Request.deleteUnconfirmed("/_template/" + ExactNameClient.encoded(name) + "?master_timeout=20s"), 404);
    }

    /**
     * Resets all features. One that could not be reset keeps its indices. The status is then 207, or 500 if this holds
     * for all features. Both count as done, so the caller must look for indices that may not stay.
     */
    @Override
    default Reply<Outcome<Done>> resetFeatures() {
        return change(
                Request.checked(
                        ResetFeaturesRequest._ENDPOINT,
                        ResetFeaturesRequest.of(all -> all),
                        JsonNode.class,
                        results -> new Done()),
                207,
                500);
    }

    @Override
    default Reply<Outcome<Done>> startEmptyShard(String index, int shard, String node) {
        RerouteRequest request = RerouteRequest.of(reroute -> reroute.commands(command -> command.allocateEmptyPrimary(
                empty -> empty.index(index).shard(shard).node(node).acceptDataLoss(true))));
        return change(Request.confirmed(
                Map.of("master_timeout", "20s", "filter_path", "acknowledged"),
                es -> es.cluster().reroute(request).acknowledged()));
    }

    /**
     * Sends a change that the server may refuse.
     *
     * @param harmless the statuses of errors that count as done
     */
    private Reply<Outcome<Done>> change(Request<Done> request, Integer... harmless) {
        return client().ask(request.accepting(error ->
                        List.of(harmless).contains(error.status()) ? Optional.of(new Done()) : Optional.empty())
                .as(Kind.SLOW)
                .refusable());
    }

    @Override
    default Reply<Outcome<Done>> runLifecyclePolicies(boolean run) {
        return switchModule(Request.confirmed(
                SERVER_TIMEOUTS,
                es -> run ? es.ilm().start().acknowledged() : es.ilm().stop().acknowledged()));
    }

    @Override
    default Reply<Outcome<Done>> runSnapshotPolicies(boolean run) {
        return switchModule(Request.confirmed(
                SERVER_TIMEOUTS,
                es -> run ? es.slm().start().acknowledged() : es.slm().stop().acknowledged()));
    }

    @Override
    default Reply<Outcome<Done>> runWatches(boolean run) {
        return switchModule(Request.confirmed(
                Map.of(),
                es -> run
                        ? es.watcher().start().acknowledged()
                        : es.watcher().stop().acknowledged()));
    }

    /** Starts or stops a module. A server without it answers 400 or 405, which counts as done. */
    private Reply<Outcome<Done>> switchModule(Request<Done> request) {
        return change(request, 400, 405);
    }

    /**
     * Reads the component templates that are marks, and no others, which can have large mappings. If no name matches,
     * the server answers 404 with an empty list.
     */
    @Override
    default Reply<Outcome<Map<String, String>>> marks() {
        String path = "/_component_template/" + MarkJson.PREFIX + "*?master_timeout=3s";
        return client().ask(Request.get(path, MarkJson.class, MarkJson::marks)
                .accepting(error -> MarkJson.isNone(error) ? Optional.of(Map.of()) : Optional.empty())
                .as(Kind.TABLE)
                .refusable());
    }

    @Override
    default Reply<Outcome<Done>> putMark(String name, String text) {
        Request<Done> request = Request.confirmed(Map.of("master_timeout", "20s"), es -> es.cluster()
                .putComponentTemplate(mark -> mark.name(MarkJson.PREFIX + name)
                        .template(empty -> empty)
                        .meta(MarkJson.KEY, JsonData.of(text)))
                .acknowledged());
        return client().askRefusable(Kind.SLOW, request, name);
    }

    /** Reads the mark. Without one, the server answers 404 with an empty object. */
    @Override
    default Reply<Outcome<Optional<Set<String>>>> standbyMark() {
        String path = "/_template/" + StandbyMarkJson.NAME + "?master_timeout=3s";
        return client().ask(Request.getMap(path, JsonNode.class, StandbyMarkJson::features)
                .accepting(error -> StandbyMarkJson.isNone(error) ? Optional.of(Optional.empty()) : Optional.empty())
                .as(Kind.TABLE)
                .refusable());
    }

    @Override
    default Reply<Outcome<Done>> putStandbyMark(Optional<Set<String>> features) {
        String path = "/_template/" + StandbyMarkJson.NAME + "?master_timeout=20s";
        return features.map(names -> change(Request.put(path, StandbyMarkJson.of(names))))
                .orElseGet(() -> deleteLegacyTemplate(StandbyMarkJson.NAME));
    }

    private static String path(String... names) {
        return "/_snapshot/"
                + String.join(
                        "/", Stream.of(names).map(ExactNameClient::encoded).toList());
    }
}
