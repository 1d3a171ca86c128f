package dev.shardwright.command;

import dev.shardwright.preview.Manifest;
import dev.shardwright.preview.Placeholders;
import dev.shardwright.preview.files.Deployers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names the input of a preview that can matter, and that was not read or understood. */
final class UnreadInput {
    private UnreadInput() {}

    static List<String> of(PreviewInput next, Optional<PreviewInput> old) {
        List<Manifest> manifests = Manifest.allIn(next.files.documents(), "");
        List<String> lines = new ArrayList<>(
                onlyIn(next.skipped, old.map(side -> side.skipped).orElse(List.of())));
        for (Manifest manifest : manifests) {
            List<String> needed = Placeholders.needed(manifest);
            if (!needed.isEmpty()) {
                lines.add(manifest.id() + " has the placeholders " + String.join(", ", needed)
                        + ". Fill them first, on both sides, for example with flux envsubst --strict");
            }
        }
        List<Manifest> before =
                old.map(side -> Manifest.allIn(side.files.documents(), "")).orElse(List.of());
        old.ifPresent(side -> {
            lines.addAll(onlyIn(side.skipped, next.skipped));
            if (before.isEmpty()) {
                lines.add("what runs today: the old side is empty, so everything counts as new");
            }
        });
        lines.addAll(new Deployers(before, manifests).changes());
        return lines.stream().distinct().toList();
    }

    private static List<String> onlyIn(List<PreviewInput.Skipped> one, List<PreviewInput.Skipped> other) {
        return one.stream()
                .filter(skipped -> skipped.content().isEmpty()
                        || other.stream().noneMatch(twin -> twin.content().equals(skipped.content())))
                .map(PreviewInput.Skipped::why)
                .toList();
    }
}
