package dev.shardwright.cli.preview.files;

import dev.shardwright.base.kubernetes.references.Reference;
import dev.shardwright.base.kubernetes.references.Reference.Use;
import dev.shardwright.cli.preview.Loss;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.ManifestSecret;
import dev.shardwright.cli.preview.Placeholders;
import dev.shardwright.cli.preview.ResourceId;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.terminal.Spelling;
import java.util.List;
import java.util.Set;

/** What changed objects of other products do to the resources that name them. */
final class OtherObjects {
    private final List<Manifest> before;
    private final List<Manifest> after;
    private final List<Manifest> changed;

    OtherObjects(List<Manifest> before, List<Manifest> after) {
        this.before = before;
        this.after = after;
        this.changed = Manifest.changedOthers(before, after);
    }

    ResourceReport addTo(ResourceReport plain, Manifest user) {
        ResourceReport report = plain;
        for (Reference reference : user.references()) {
            List<Manifest> old = user.targets(reference, before);
            List<Manifest> next = user.targets(reference, after);
            if (old.isEmpty() && next.isEmpty() && plain.change() != Change.UNCHANGED) {
                report = misspelled(report, reference);
            } else if (!old.isEmpty() && next.isEmpty()) {
                report = removed(report, reference, old.getFirst().id());
            } else if (old.isEmpty()
                    && !next.isEmpty()
                    && plain.change() == Change.UNCHANGED
                    && reference.kind().matches("Secret|ConfigMap")) {
                report = report.notJudging(reference.field() + ": "
                        + next.getFirst().id() + " is new in the files, and can replace other values");
            } else if (plain.change() != Change.NEW
                    && !user.targets(reference, changed).isEmpty()) {
                report = edited(report, reference, old, next, user);
            }
        }
        Set<String> variables = plain.change() == Change.NEW ? Set.of() : Placeholders.in(user.json());
        IndirectDependencies indirect = new IndirectDependencies(user, before);
        for (Manifest other : changed) {
            if (variables.stream().anyMatch(name -> other.json().findValue(name) != null)) {
                return report.unknown("the values of its placeholders: " + other.id() + " has changed");
            }
            if (indirect.affectsTraffic(other) && differs(other.id())) {
                report = report.notJudging(
                        "whether its connections still work: " + other.id() + " is new, changed or removed");
            } else if (indirect.isSuppliedBy(other) && differs(other.id())) {
                report = report.notJudging("it can depend on " + other.id() + ", which is changed or removed");
            }
            if (user.id().namespace().isEmpty()
                    && other.id().kind().equals("Namespace")
                    && after.stream().noneMatch(kept -> kept.id().equals(other.id()))) {
                return report.notJudging("it names no namespace, and " + other.id() + " leaves the files");
            }
        }
        return report;
    }

    private boolean differs(ResourceId id) {
        return !UsedContent.of(id, after).hasSameValuesAs(UsedContent.of(id, before));
    }

    private ResourceReport misspelled(ResourceReport report, Reference reference) {
        List<String> added = changed.stream()
                .filter(other -> before.stream().noneMatch(old -> old.id().equals(other.id())))
                .flatMap(other -> other.nameAs(reference.kind()).stream())
                .toList();
        return Spelling.closest(reference.name(), added)
                .map(name -> report.notJudging("%s: %s %s is not in the files of its namespace. Did you mean %s?"
                        .formatted(reference.field(), reference.kind(), reference.name(), name)))
                .orElse(report);
    }

    private static ResourceReport removed(ResourceReport report, Reference reference, ResourceId target) {
        String what = reference.field() + ": " + target + " leaves the files";
        if (target.kind().equals("Namespace") && report.id().kind().equals("ElasticCluster")) {
            Loss claims = new Loss(Loss.Of.volumes, "its Namespace is deleted, with all volume claims");
            return report.with().notes(List.of()).addLosses(claims).build();
        }
        if (target.kind().equals("PersistentVolumeClaim")) {
            return report.losing(new Loss(Loss.Of.volumes, what + ", and is deleted with its last pod"));
        }
        return report.change() == Change.DELETED && !target.kind().equals("Namespace")
                ? report
                : report.notJudging(what);
    }

    private ResourceReport edited(
            ResourceReport report, Reference reference, List<Manifest> old, List<Manifest> next, Manifest user) {
        UsedContent was = new UsedContent(old, reference.keys());
        UsedContent is = new UsedContent(next, reference.keys());
        ResourceId target = next.getFirst().id();
        boolean restarts = reference.use() == Use.RESTART;
        if (restarts && !is.hasSameValuesAs(was) && !(next.size() == 1 && isCompared(next.getFirst(), user))) {
            return report.unknown(
                    "whether pods restart: they do if the changed " + target + " gives them other values");
        }
        return (restarts ? is.hasKeysOf(was) : is.keeps(was))
                ? report
                : report.notJudging(reference.field() + ": " + target + " loses a key, or gets another value");
    }

    /** Whether the plan for the pods has seen the values of a Secret. */
    private boolean isCompared(Manifest secret, Manifest user) {
        return secret.isSecret()
                && ManifestSecret.read(secret).isPresent()
                && secret.id().namespace().equals(user.id().namespace())
                && (Set.of("ElasticCluster", "Kibana").contains(user.id().kind())
                        || after.stream().anyMatch(other -> other.id().equals(user.cluster())));
    }
}
