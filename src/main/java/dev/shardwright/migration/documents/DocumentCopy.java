package dev.shardwright.migration.documents;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.target.AwsAuthentication;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.LayoutRequest;
import dev.shardwright.migration.documents.plan.CopyLedger;
import dev.shardwright.migration.documents.plan.CopyRate;
import dev.shardwright.migration.documents.plan.OrderProgress;
import dev.shardwright.migration.documents.plan.TargetIndexRule;
import dev.shardwright.migration.documents.plan.VectorRule;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.snapshot.steps.CompleteSearches;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One copy of documents, from the checks before it until its Job and its control index are removed. */
public final class DocumentCopy {
    private static final int MOST_IN_MESSAGE = 5;
    private static final Pattern BEFORE_BLOCKS = Pattern.compile("([56]|7[.][0-8])[.].*");

    private final Migration migration;
    private final TargetCluster source;
    private final TargetCluster target;
    private final CopyWorkers workers;
    private final ControlIndex control;
    private final WantedCopies wanted;

    public DocumentCopy(TargetCluster source, TargetCluster target, CopyWorkers workers) {
        this.migration = workers.migration();
        this.source = source;
        this.target = target;
        this.workers = workers;
        this.wanted = new WantedCopies(migration.getSpec(), source, new VectorRule(() -> target.ask(DataApi::identity)
                .version()));
        String index = workers.job().controlIndex();
        // The next Migration for the same new index must find a template that this one has left.
        String template = wanted.followSource()
                ? index
                : NoUserData.MIGRATION
                        + Digest.shortOf(migration.getSpec().newIndex().name());
        this.control = new ControlIndex(target, index, template);
    }

    /**
     * The result of the checks before the start.
     *
     * @param remarks what the user should know, and what stops nothing
     */
    public record Findings(List<String> obstacles, List<String> remarks) {}

    /** Finds the obstacles and remarks before the start. It changes nothing. */
    public Findings check() {
        List<String> obstacles = new ArrayList<>(workers.obstacles());
        if (source.endpoint().target().authentication() instanceof AwsAuthentication aws
                && aws.keys().isEmpty()) {
            obstacles.add(
                    "the Job never gets the AWS identity of the operator: add accessKeyId and secretAccessKey to Secret "
                            + migration.getSpec().source().external().credentialsSecretName());
        }
        ServerIdentity server = target.ask(DataApi::identity);
        if (server.version().startsWith("7.")) {
            obstacles.add("the target runs " + server.version()
                    + ", and method Documents needs version 8 or later: upgrade it");
        }
        if (!wanted.followSource()) {
            Findings found = new NewIndexCheck(target, wanted)
                    .of(migration.getSpec().indices().getFirst(), server);
            indexSwitch().obstacle().ifPresent(obstacles::add);
            obstacles.addAll(found.obstacles());
            return new Findings(obstacles, found.remarks());
        }
        Selection selection = wanted.selection();
        Optional<String> tooMany = CopyObstacles.tooMany(selection);
        if (tooMany.isPresent()) {
            obstacles.add(tooMany.get());
            return new Findings(obstacles, List.of());
        }
        List<WantedCopy> copies = wanted.of(selection);
        TargetView view = view();
        obstacles.addAll(new CopyObstacles(target, wanted.vectors()).of(copies, view));
        TargetStreams streams = new TargetStreams(migration.getSpec(), source, target);
        obstacles.addAll(streams.obstacles(selection.members().keySet()));
        List<String> remarks = new ArrayList<>();
        List<String> existing = copies.stream()
                .filter(copy -> view.use(copy) == TargetIndexRule.Use.Adopt)
                .map(WantedCopy::target)
                .toList();
        if (!existing.isEmpty()) {
            remarks.add(
                    "the target has these empty indices: " + ShortList.of(existing)
                            + ". They are filled as they are, and get"
                            + " neither the mappings, nor the settings and pipelines of the source. For those, delete them first");
        }
        List<String> untracked = untracked(copies);
        if (!untracked.isEmpty()) {
            remarks.add(
                    "the source cannot find the changed documents of " + ShortList.of(untracked)
                            + (migration.getSpec().cutover() == null
                                    ? ": stop their writers before the copy"
                                    : ". They are copied once, while writes are blocked: spec.cutover.maxBlockSeconds must allow for that"));
        }
        WantedCopy.aboutInference(copies)
                .ifPresent(remark -> remarks.add(remark + ". The method Snapshots keeps the embeddings"));
        Findings ofState = handOver().check(copies);
        obstacles.addAll(ofState.obstacles());
        remarks.addAll(ofState.remarks());
        remarks.addAll(streams.remarks(selection.members().keySet()));
        copies.forEach(copy -> remarks.addAll(copy.translation().remarks()));
        return new Findings(obstacles, remarks);
    }

    /** The indices whose changed documents the source cannot find. With a cutover, they are copied during the block. */
    public List<String> untracked() {
        return untracked(wanted.of(wanted.selection()));
    }

    private static List<String> untracked(List<WantedCopy> copies) {
        return copies.stream()
                .filter(copy -> !copy.translation().tracksChanges())
                .map(WantedCopy::name)
                .toList();
    }

    /**
     * An index of the source for which either side is not what the last order was given for, or that pods of another
     * protocol have copied; empty if there is none.
     */
    public Optional<String> outdatedIndex() {
        boolean areAllOutdated = lastOrder().filter(CopyOrder::hasOtherProtocol).isPresent();
        TargetView view = viewWithHistories();
        return wanted.of(wanted.selection()).stream()
                .filter(copy ->
                        areAllOutdated || view.use(copy) != TargetIndexRule.Use.Continue || view.hasOldLayout(copy))
                .map(WantedCopy::name)
                .findFirst();
    }

    /** Finds the indices that must be copied again. It changes nothing, and reads no mappings while all is well. */
    public LostCopies lostCopies() {
        CopyLedger ledger = control.ledger();
        return WriteStates.read(source, target, ledger).raiseDoubt(ledger)
                ? LostCopies.of(wanted.of(wanted.selection()), viewWithHistories())
                : LostCopies.NONE;
    }

    /** Gives copies the mappings that pods wait for. False if that needs a new order. */
    public boolean answer(List<LayoutRequest> all) {
        List<LayoutRequest> requests =
                all.stream().filter(request -> !control.isAnswered(request)).toList();
        if (requests.isEmpty()) {
            return true;
        }
        Set<String> names = requests.stream().map(LayoutRequest::index).collect(Collectors.toSet());
        List<WantedCopy> copies = wanted.of(wanted.selection(), names::contains);
        TargetView view = viewWithHistories();
        if (copies.size() < names.size()
                || copies.stream().anyMatch(copy -> view.use(copy) != TargetIndexRule.Use.Continue)
                || !new CopyObstacles(target, wanted.vectors()).of(copies, view).isEmpty()) {
            return false;
        }
        CopyUpdates updates = new CopyUpdates(target, control, view);
        for (WantedCopy copy : copies) {
            if (updates.isDue(copy) && !(wanted.followSource() && updates.update(copy))) {
                return false;
            }
        }
        if (!addDynamicFields(copies).isEmpty()) {
            return false;
        }
        requests.forEach(control::answer);
        return true;
    }

    /** Gives a new index within one cluster the dynamic fields of the old one. Returns the obstacle if it lacks more. */
    private List<String> addDynamicFields(List<WantedCopy> copies) {
        NewIndexCheck check = new NewIndexCheck(target, wanted);
        return wanted.followSource()
                ? List.of()
                : copies.stream()
                        .flatMap(copy -> check.beforeRound(copy.source()).stream())
                        .toList();
    }

    /** The indices for which the source refuses the request that blocks writes: all before 7.9, and those of data streams. */
    public Predicate<String> blockedBySetting() {
        ServerIdentity server = source.ask(DataApi::identity);
        if (server.distribution() == ServerIdentity.Distribution.ELASTICSEARCH
                && BEFORE_BLOCKS.matcher(server.version()).matches()) {
            return index -> true;
        }
        Set<String> members = wanted.selection().members().values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        return members::contains;
    }

    public Optional<CopyOrder> lastOrder() {
        return control.order();
    }

    /**
     * Prepares the target for what the source has now, and gives the order to copy it.
     *
     * @param mayCopyAgain is asked before a copy is deleted or begun again
     * @return false if that was denied, so that there is no order
     */
    public boolean order(int number, CopyOrder.Task task, Predicate<LostCopies> mayCopyAgain) {
        Selection selection = wanted.selection();
        CopyObstacles.tooMany(selection).ifPresent(why -> refuse(List.of(why)));
        List<WantedCopy> copies = wanted.of(selection).stream()
                .map(copy -> task == CopyOrder.Task.Compare ? copy : copy.afterFirstCopy())
                .toList();
        TargetView view = viewWithHistories();
        refuse(new CopyObstacles(target, wanted.vectors()).of(copies, view));
        LostCopies lost = LostCopies.of(copies, view);
        CopyUpdates updates = new CopyUpdates(target, control, view);
        List<WantedCopy> due = copies.stream().filter(updates::isDue).toList();
        for (WantedCopy copy : due) {
            if (!wanted.followSource()) {
                // The documents that it has were indexed under the earlier definition.
                lost = lost.with(copy.target(), "its templates have changed, or it was closed");
            } else if (!updates.update(copy)) {
                lost = lost.with(copy.target(), "its copy cannot get the new mappings or settings of the source");
            }
        }
        if (!lost.isEmpty() && !mayCopyAgain.test(lost)) {
            return false;
        }
        // One of the user's own is an obstacle, so the Migration has created each of these.
        lost.causes().forEach((index, why) -> {
            if (view.isCopy(index)) {
                target.deleteIndex(index, why);
            }
        });
        CopyLedger prepared = new TargetCopies(target, control, due.isEmpty() && lost.isEmpty() ? view : view())
                .prepare(copies, wanted.followSource());
        new Tombstones(control, prepared.equals(view.ledger()) ? view : view()).shorten();
        refuse(addDynamicFields(copies));
        if (task == CopyOrder.Task.Compare) {
            handOver().noteWriteBlocks(copies);
        }
        WriteStates states =
                prepared.equals(view.ledger()) ? view.states() : WriteStates.read(source, target, prepared);
        CopyLedger ledger = states.recordedIn(prepared, copies);
        if (task == CopyOrder.Task.Finish) {
            control.write(ledger.withMarks(states.marks(copies)));
        } else if (!ledger.equals(prepared)) {
            control.write(ledger);
        }
        boolean isLast = task == CopyOrder.Task.Finish || migration.getSpec().cutover() == null;
        List<CopyOrder.IndexCopy> indices = copies.stream()
                .filter(copy -> isLast || copy.translation().tracksChanges())
                .map(copy -> indexCopy(copy, ledger))
                .toList();
        control.write(new CopyOrder(
                number, task, CopyRate.bytesPerSecond(migration.getSpec().maxBytesPerSec()), indices));
        return true;
    }

    /** Removes what an interrupted copy within one cluster has left, and what would be in the way of the next round. */
    public void takeBackEarlierAttempt() {
        Optional<String> known =
                control.ledger().entry(migration.getSpec().newIndex().name()).map(CopyLedger.Entry::targetUuid);
        if (known.isEmpty()) {
            // After a recovery, the pods would take the next order for one that they have done.
            workers.stop();
            TargetCopies.removeTemplate(target, control);
        }
        indexSwitch().takeBackEarlierAttempt(known);
        indexSwitch().removePipelines();
    }

    /** The obstacle if the old index of a copy within one cluster has entries that the new one lacks. */
    public Optional<String> lackingEntries() {
        return new NewIndexCheck(target, wanted)
                .beforeSwitch(migration.getSpec().indices().getFirst());
    }

    public IndexSwitch indexSwitch() {
        return new IndexSwitch(
                migration.getSpec(),
                target,
                new ClusterRoles(migration, workers.kubernetes(), target),
                new CompleteSearches(
                        target,
                        Holder.ofSwap(migration, migration.getSpec().target().clusterRef() == null)));
    }

    private CopyOrder.IndexCopy indexCopy(WantedCopy copy, CopyLedger ledger) {
        CopyLedger.Entry entry = ledger.entry(copy.target()).orElseThrow();
        return new CopyOrder.IndexCopy(
                copy.name(),
                copy.source().uuid(),
                copy.source().shards(),
                copy.translation().tracksChanges(),
                copy.target(),
                entry.targetUuid(),
                !entry.own() || !wanted.followSource(),
                entry.own() ? copy.source().revision() : null,
                ledger.historiesOf(entry));
    }

    /** Lets the workflow wait if there are obstacles. */
    public static void refuse(List<String> obstacles) {
        if (!obstacles.isEmpty()) {
            throw new WaitingException(
                    MigrationReason.CannotCopy,
                    obstacles.stream()
                            .limit(MOST_IN_MESSAGE)
                            .map(ShortText::clause)
                            .collect(Collectors.joining(". ")));
        }
    }

    /**
     * Gives an order without indices. When each pod has answered it, none writes to the target any more, also after a
     * restart.
     */
    public void orderRest(int number) {
        control.write(new CopyOrder(number, CopyOrder.Task.Copy, null, List.of()));
    }

    /** The copies for which the target still works on a write request, such as one of a killed pod. */
    public List<String> beingWritten() {
        List<String> copies = List.copyOf(control.ledger().copies().keySet());
        return target.require(api -> api.layoutApi().beingWritten(copies));
    }

    /** Creates what is missing of the logins and the Job. False while a login is not known to work. */
    public boolean keepRunning() {
        CopyLedger ledger = control.ledger();
        workers.grant(
                ledger.copies().values().stream().map(CopyLedger.Entry::source).toList(),
                Stream.concat(Stream.of(control.name()), ledger.copies().keySet().stream())
                        .toList());
        boolean areReady = workers.areLoginsReady();
        if (areReady || workers.haveSecrets()) {
            workers.start();
        }
        return areReady;
    }

    public OrderProgress progress(int order) {
        return control.progress(order, workers.job().pods());
    }

    /** The documents that the source has in the indices of the last order; empty if it does not say. */
    public Optional<Long> countOrdered() {
        return control.order()
                .map(order -> order.indices().stream()
                        .map(CopyOrder.IndexCopy::source)
                        .toList())
                .filter(indices -> !indices.isEmpty())
                .flatMap(indices -> source.attempt(api -> api.layoutApi().count(indices, false)));
    }

    /** Why a pod does not run; empty if all do. */
    public Optional<Message> trouble(Instant now) {
        return workers.trouble(now);
    }

    /** The names on the target of the copies, by the names on the source. Some of these may have been deleted there. */
    public Map<String, String> copies() {
        TargetView view = view();
        Map<String, String> names = new TreeMap<>();
        view.ledger().copies().forEach((name, entry) -> {
            if (view.isCopy(name)) {
                names.put(entry.source(), name);
            }
        });
        return names;
    }

    /** The documents that the target has for these indices of the source. */
    public long countOnTarget(Collection<String> ofSource) {
        Map<String, String> copies = copies();
        copies.keySet().retainAll(Set.copyOf(ofSource));
        return new OwnCounts(source, target).onTarget(List.copyOf(copies.values()));
    }

    /**
     * The number of documents on the target, and where it differs from the source.
     *
     * @param unequal the indices whose copy is missing, or has another number of documents
     */
    public record Count(long documents, List<String> unequal) {}

    /** The operator's own check of the last order Finish. */
    public Count count() {
        Set<String> indices = marks().keySet();
        Map<String, String> copies = copies();
        copies.keySet().retainAll(indices);
        OwnCounts counts = new OwnCounts(source, target);
        List<String> unequal = new ArrayList<>(counts.unequal(copies));
        indices.stream().filter(index -> !copies.containsKey(index)).forEach(unequal::add);
        return new Count(counts.onTarget(List.copyOf(copies.values())), unequal);
    }

    /** The write marks from before the last order Finish, by index. */
    public Map<String, String> marks() {
        return control.ledger().marks();
    }

    /** The marks that these indices have now. One that is missing may have changed. */
    public Map<String, String> marksNow(Collection<String> indices) {
        Map<String, String> marks = new TreeMap<>();
        WriteStates.of(source, indices).forEach((index, state) -> marks.put(index, state.mark()));
        return marks;
    }

    /** Whether the copies get their replicas only after the first copy. */
    public boolean addsReplicas() {
        return wanted.meanwhile().has("index.number_of_replicas");
    }

    public HandOver handOver() {
        return new HandOver(migration, control, wanted, this::view);
    }

    /** Removes the Job. The next order starts another one. */
    public void pause() {
        workers.stop();
    }

    /** Removes the Job and the logins, which needs no cluster. */
    public void removeWorkers() {
        workers.removeAll();
    }

    /** Removes the control index and its template. The copies stay. */
    public void removeControlIndex() {
        TargetCopies.removeTemplate(target, control);
        target.deleteIndex(control.name(), "its Migration has ended");
    }

    private TargetView view() {
        return new TargetView(target, this::ledgerAmong, ledger -> WriteStates.UNKNOWN);
    }

    private TargetView viewWithHistories() {
        return new TargetView(target, this::ledgerAmong, ledger -> WriteStates.read(source, target, ledger));
    }

    private CopyLedger ledgerAmong(Set<String> indices) {
        return indices.contains(control.name()) ? control.ledger() : CopyLedger.EMPTY;
    }
}
