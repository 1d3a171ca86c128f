package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Pods;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Mistakes in the spec, and what the operator owes the user while they are there. */
final class Mistakes {

    /** The status must quote the word. */
    private record Mistake(String setting, String value, String word) {}

    private static final List<Mistake> LASTING = List.of(
            new Mistake("search.max_bukcets", "20000", "max_bukcets"),
            new Mistake("http.max_content_length", "plenty", "plenty"));
    private static final Mistake BRIEF = new Mistake("thread_pool.write.qeue_size", "500", "qeue_size");

    private final Installation shop;
    private volatile Optional<Mistake> lasting = Optional.empty();

    /** The nodes that ran when the status named the mistake as the cause of a failed trial. */
    private final Set<String> onGoodTemplate = ConcurrentHashMap.newKeySet();

    Mistakes(Installation shop) {
        this.shop = shop;
    }

    /** It stays until the faults have ended. */
    String make(Step step) {
        Mistake mistake = step.variant(LASTING);
        put(mistake);
        lasting = Optional.of(mistake);
        return mistake.setting() + ": " + mistake.value();
    }

    String makeAndRevert(Step step) {
        put(BRIEF);
        step.hold();
        remove(BRIEF);
        return BRIEF.setting();
    }

    /** No node that runs may get a template whose trial has failed. */
    void watch() {
        lasting.ifPresent(mistake -> {
            JsonNode cluster = shop.observer().cluster();
            if (!Api.is(cluster, "Bootstrapped")) {
                onGoodTemplate.clear();
            }
            String stalled = Api.condition(cluster, "Stalled");
            for (Pod pod : shop.observer().nodes()) {
                if (pod.getMetadata().getAnnotations().toString().contains(mistake.word())) {
                    if (onGoodTemplate.contains(Pods.name(pod))) {
                        shop.history().finding(Pods.name(pod) + " got the template whose trial had failed");
                    }
                } else if (stalled.startsWith("True TrialFailed") && stalled.contains(mistake.word())) {
                    onGoodTemplate.add(Pods.name(pod));
                }
            }
        });
    }

    /** Reverts the mistake when Stalled names it. */
    List<String> open() {
        if (lasting.isEmpty()) {
            return List.of();
        }
        Mistake mistake = lasting.get();
        String stalled = Api.condition(shop.api().cluster(), "Stalled");
        if (!stalled.startsWith("True") || !stalled.contains(mistake.word())) {
            return List.of("Stalled does not name the mistake " + mistake.word());
        }
        lasting = Optional.empty();
        remove(mistake);
        onGoodTemplate.clear();
        shop.history().count("mistakes that Stalled named", 1);
        return List.of("the mistake was just reverted");
    }

    private void put(Mistake mistake) {
        shop.git().change(cluster -> cluster.put("/config/" + mistake.setting(), mistake.value()));
    }

    private void remove(Mistake mistake) {
        shop.git()
                .change(cluster ->
                        cluster.with(copy -> copy.spec().withObject("/config").remove(mistake.setting())));
    }
}
