package dev.shardwright.base.elasticsearch.selection;

import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Requests;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.index.IndexList.Unreadable;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a list of names selects on one cluster.
 *
 * @param names   indices and data streams to ask for by name; those that belong to a data stream are not listed again
 * @param indices every readable index in it, those of data streams included
 * @param unreadable the indices in it whose settings are not known. They are in {@code names} like all others
 * @param missing names that are listed and select nothing
 * @param system  names that are listed and stand for system indices, which the server stores only with their feature
 * @param members the indices of each selected data stream
 */
public record Selection(
        List<String> names,
        List<IndexDetails> indices,
        List<Unreadable> unreadable,
        List<String> missing,
        List<String> system,
        Map<String, List<String>> members) {
    private static final Pattern WITHOUT_FEATURES = Pattern.compile("7\\.([0-9]|1[01])\\..*");

    /** What decides whether an index is selected. */
    private record Candidate(String name, List<String> aliases, boolean hidden, boolean system) {
        /**
         * All indices of the list as candidates. One whose settings cannot be read counts as not hidden, because it
         * must not be missing in a backup.
         */
        static List<Candidate> of(IndexList list) {
            return Stream.concat(
                            list.readable().stream()
                                    .map(i -> new Candidate(
                                            i.name(),
                                            i.aliases(),
                                            i.hiddenByOwner(),
                                            i.system().orElse(false))),
                            list.unreadable().stream()
                                    .map(i -> new Candidate(i.name(), i.aliases(), false, i.system())))
                    .toList();
        }
    }

    /** Asks a cluster what these expressions select. */
    public static Reply<Outcome<Selection>> on(DataApi api, Expressions wanted) {
        return on(api, wanted, Selection::of);
    }

    /** Decides from what a cluster has, for example {@link #of} or {@link #forBackup}. */
    public interface Rule<T> {
        T apply(Expressions wanted, IndexList list, List<DataStreamInfo> streams, boolean features);
    }

    /** Asks a cluster what these expressions select by this rule. */
    public static <T> Reply<Outcome<T>> on(DataApi api, Expressions wanted, Rule<T> rule) {
        return Requests.untilRefusal(requests -> {
            IndexList indices = requests.accepted(api.listIndices());
            var streams = requests.answer(api.dataStreams());
            boolean hasFeatures = requests.answer(hasFeatures(api, indices));
            return rule.apply(wanted, indices, streams, hasFeatures);
        });
    }

    /**
     * Whether the cluster has system indices that a snapshot stores only with their feature. Elasticsearch since 7.12
     * refuses system indices by name. Other servers store them like any index.
     */
    private static Reply<Boolean> hasFeatures(DataApi api, IndexList indices) {
        return Candidate.of(indices).stream().noneMatch(Candidate::system)
                ? Reply.answer(false)
                : api.identity()
                        .then(server -> Reply.answer(server.distribution() == ServerIdentity.Distribution.ELASTICSEARCH
                                && !WITHOUT_FEATURES.matcher(server.version()).matches()));
    }

    public List<String> streams() {
        Set<String> named = Stream.concat(
                        indices.stream().map(IndexDetails::name),
                        unreadable.stream().map(Unreadable::name))
                .collect(Collectors.toSet());
        return names.stream().filter(name -> !named.contains(name)).toList();
    }

    /**
     * Resolves the names. Aliases select their indices.
     *
     * @param features whether the server stores system indices only with their feature: then no pattern selects them
     */
    public static Selection of(Expressions wanted, IndexList list, List<DataStreamInfo> streams, boolean features) {
        return of(wanted, list, streams, features, Set.of());
    }

    /**
     * What a Snapshot with these spec.indices saves. An empty list and the entry {@code *} also select the hidden data of
     * users. Test copies are never selected: the snapshot would fail if they were deleted in the meantime.
     */
    public static Selection forBackup(
            Expressions wanted, IndexList list, List<DataStreamInfo> streams, boolean features) {
        Set<String> copies = testCopies(list, streams);
        return of(
                withSuccessors(wanted, list, streams),
                new IndexList(
                        list.readable().stream()
                                .filter(i -> !copies.contains(i.name()))
                                .toList(),
                        list.unreadable().stream()
                                .filter(i -> !copies.contains(i.name()))
                                .toList()),
                streams.stream().filter(s -> !copies.contains(s.name())).toList(),
                features,
                dataOfUsers(list, streams));
    }

    /** Like {@link #of}, and an index that ILM has renamed is still selected by its earlier name, as in a backup. */
    public static Selection followingIlm(
            Expressions wanted, IndexList list, List<DataStreamInfo> streams, boolean features) {
        return of(withSuccessors(wanted, list, streams), list, streams, features);
    }

    /** Adds the indices that ILM has made of selected ones, and drops the names that are gone for that reason. */
    private static Expressions withSuccessors(Expressions wanted, IndexList list, List<DataStreamInfo> streams) {
        if (wanted.list().isEmpty()) {
            return wanted;
        }
        Map<String, Candidate> indices = new HashMap<>();
        Candidate.of(list).forEach(index -> indices.put(index.name(), index));
        Set<String> existing = names(Candidate.of(list), streams);
        List<String> entries = new ArrayList<>(wanted.list());
        // A mounted index has its earlier name as an alias.
        IlmNames.successors(
                        indices.keySet(),
                        name -> !Collections.disjoint(
                                IlmNames.earlier(name, true), indices.get(name).aliases()))
                .forEach((name, earlier) -> {
                    Candidate index = indices.get(name);
                    List<String> present = Stream.concat(Stream.of(name), index.aliases().stream())
                            .toList();
                    if (wanted.selectsEarlier(earlier, present, index.hidden())) {
                        entries.removeIf(entry -> earlier.contains(entry) && !existing.contains(entry));
                        entries.add(name);
                    }
                });
        return new Expressions(entries);
    }

    /**
     * The names of the indices and data streams that are test copies. The indices of a data stream are copies only
     * together with it.
     */
    private static Set<String> testCopies(IndexList list, List<DataStreamInfo> streams) {
        Set<String> copies = new HashSet<>();
        Candidate.of(list).stream()
                .map(Candidate::name)
                .filter(NoUserData::hasNameOfCopy)
                .forEach(copies::add);
        list.readable().stream().filter(NoUserData::hasMarkOfCopy).forEach(i -> copies.add(i.name()));
        for (DataStreamInfo stream : streams) {
            if (NoUserData.hasNameOfCopy(stream.name())
                    || (!stream.all().isEmpty() && copies.containsAll(stream.all()))) {
                copies.add(stream.name());
                copies.addAll(stream.all());
            } else {
                stream.all().forEach(copies::remove);
            }
        }
        return copies;
    }

    /**
     * The names of the indices and data streams that may have data of users. If the server does not report its system
     * indices, indices with a leading dot are left out: each may be one, and would fail the snapshot.
     */
    private static Set<String> dataOfUsers(IndexList list, List<DataStreamInfo> streams) {
        Set<String> names = new HashSet<>();
        Candidate.of(list).stream()
                .filter(i -> !i.system() && !NoUserData.isServerLog(i.name(), i.hidden()))
                .forEach(i -> names.add(i.name()));
        list.readable().stream()
                .filter(i -> i.system().isEmpty() && isDotted(i.name()))
                .forEach(i -> names.remove(i.name()));
        for (DataStreamInfo stream : streams) {
            stream.all().forEach(names::remove);
            if (!stream.system() && !NoUserData.isServerLog(stream.name(), stream.hidden())) {
                names.add(stream.name());
            }
        }
        return names;
    }

    private static Selection of(
            Expressions wanted, IndexList list, List<DataStreamInfo> streams, boolean features, Set<String> byDefault) {
        List<Candidate> indices = Candidate.of(list);
        return features
                ? of(
                        wanted,
                        list,
                        indices.stream().filter(i -> !i.system()).toList(),
                        streams.stream().filter(s -> !s.system()).toList(),
                        names(
                                indices.stream().filter(Candidate::system).toList(),
                                streams.stream().filter(DataStreamInfo::system).toList()),
                        byDefault)
                : of(wanted, list, indices, streams, Set.of(), byDefault);
    }

    private static Selection of(
            Expressions wanted,
            IndexList list,
            List<Candidate> indices,
            List<DataStreamInfo> streams,
            Set<String> system,
            Set<String> byDefault) {
        Set<String> ofAnyStream =
                streams.stream().flatMap(s -> s.all().stream()).collect(Collectors.toSet());
        List<DataStreamInfo> chosenStreams = streams.stream()
                .filter(s -> wanted.selects(s.name(), List.of(), isHidden(s), byDefault.contains(s.name())))
                .toList();
        Set<String> ofChosenStreams =
                chosenStreams.stream().flatMap(s -> s.all().stream()).collect(Collectors.toSet());
        Set<String> plain = wanted.plainNames().collect(Collectors.toSet());
        Predicate<Candidate> byName =
                i -> wanted.selects(i.name(), i.aliases(), isHidden(i, ofAnyStream), byDefault.contains(i.name()));
        Set<String> chosen = indices.stream()
                .filter(i -> ofChosenStreams.contains(i.name()) || byName.test(i))
                .map(Candidate::name)
                .collect(Collectors.toSet());
        List<String> names = Stream.concat(
                        chosenStreams.stream().map(DataStreamInfo::name),
                        chosen.stream().filter(n -> !ofChosenStreams.contains(n)))
                .sorted()
                .toList();
        Set<String> unknown = new TreeSet<>(plain);
        unknown.removeAll(names(indices, streams));
        return new Selection(
                names,
                list.readable().stream().filter(i -> chosen.contains(i.name())).toList(),
                list.unreadable().stream()
                        .filter(i -> chosen.contains(i.name()))
                        .toList(),
                unknown.stream().filter(n -> !system.contains(n)).toList(),
                unknown.stream().filter(system::contains).toList(),
                chosenStreams.stream().collect(Collectors.toMap(DataStreamInfo::name, DataStreamInfo::all)));
    }

    private static Set<String> names(List<Candidate> indices, List<DataStreamInfo> streams) {
        Set<String> names = new HashSet<>();
        indices.forEach(i -> {
            names.add(i.name());
            names.addAll(i.aliases());
        });
        streams.forEach(s -> names.add(s.name()));
        return names;
    }

    private static boolean isHidden(Candidate index, Set<String> ofAnyStream) {
        return index.hidden() || index.system() || isDotted(index.name()) || ofAnyStream.contains(index.name());
    }

    /**
     * Whether a selection treats this data stream as hidden: it has a leading dot, or is a log of the server. One that
     * a user has hidden stays in every backup, because leaving it out must be the user's decision.
     */
    private static boolean isHidden(DataStreamInfo stream) {
        return isDotted(stream.name()) || NoUserData.isServerLog(stream.name(), stream.hidden());
    }

    private static boolean isDotted(String name) {
        return name.startsWith(".");
    }
}
