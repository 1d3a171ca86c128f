package dev.shardwright.snapshot.migration;

import dev.shardwright.api.snapshot.MigrationSpec;
import dev.shardwright.api.snapshot.MigrationStatus.PendingPolicy;
import dev.shardwright.elasticsearch.selection.Expressions;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Decides what a Migration changes on the word of a mark, which each client that may write templates can forge: only its own
 * indices. It has no side effects.
 *
 * @param ownsBlock whether the Migration would block this index of the source
 * @param ownsPolicy whether it would give this policy to this index of the target
 */
record MarkedIndicesRule(Predicate<String> ownsBlock, BiPredicate<String, String> ownsPolicy) {

    /**
     * What remains of a mark.
     *
     * @param refused the changes that are not made
     */
    record Accepted(MigrationMark mark, List<String> refused) {
        String remark() {
            return refused.isEmpty()
                    ? ""
                    : ". Its mark names changes that this Migration would not make. Check them, and make them yourself"
                            + " if they are right: " + ShortList.of(refused, 5);
        }
    }

    /** Without the source, only names show what belongs to the Migration, and a new name does not show the old one. */
    static MarkedIndicesRule byNames(MigrationSpec spec) {
        Expressions wanted = new Expressions(spec.indices());
        Predicate<String> isSelected = index -> wanted.selects(
                MemberNames.stream(index).orElse(index), index.startsWith(".") && !MemberNames.isOfRollover(index));
        return new MarkedIndicesRule(isSelected, (policy, index) -> spec.rename() == null && isSelected.test(index));
    }

    /** @param pending the policies that the copies would get now */
    static MarkedIndicesRule bySource(MigrationSpec spec, SourceIndices source, List<PendingPolicy> pending) {
        Set<List<String>> policies = new HashSet<>();
        pending.forEach(policy -> policy.indices().forEach(index -> policies.add(List.of(policy.name(), index))));
        return new MarkedIndicesRule(
                byNames(spec).ownsBlock().or(Set.copyOf(source.indices())::contains),
                (policy, index) -> policies.contains(List.of(policy, index)));
    }

    Accepted accept(MigrationMark mark) {
        List<String> refused = new ArrayList<>();
        mark.blocked().stream()
                .filter(ownsBlock.negate())
                .forEach(index -> refused.add("allow writes to " + index + " on the source"));
        List<PendingPolicy> policies = new ArrayList<>();
        for (PendingPolicy policy : mark.policies()) {
            List<String> own = new ArrayList<>();
            for (String index : policy.indices()) {
                if (ownsPolicy.test(policy.name(), index)) {
                    own.add(index);
                } else {
                    refused.add("set the policy " + policy.name() + " for " + index + " on the target");
                }
            }
            if (!own.isEmpty()) {
                policies.add(new PendingPolicy(policy.name(), own));
            }
        }
        List<String> blocked = mark.blocked().stream().filter(ownsBlock).toList();
        return new Accepted(
                new MigrationMark(mark.state(), mark.at(), mark.blockedAt(), blocked, mark.documents(), policies),
                refused);
    }
}
