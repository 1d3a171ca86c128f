package dev.shardwright.command;

import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.kubernetes.ShortText;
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
        List<Manifest> manifests = next.manifests("");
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
                old.map(side -> side.manifests("")).orElse(List.of());
        old.ifPresent(side -> {
            lines.addAll(onlyIn(side.skipped, next.skipped));
            if (before.isEmpty()) {
                lines.add("what runs today: the old side is empty, so everything counts as new");
            }
        });
        lines.addAll(new Deployers(before, manifests).changes());
        return lines.stream().distinct().toList();
    }

    /** A line with all paths that were not read. It is printed as it is, also in Markdown. */
    static Optional<String> paths(PreviewInput input) {
        List<String> paths = input.unread.stream()
                .map(path -> "`" + ShortText.of(path.toString().replaceAll("[^\\w./ -]", "?"), 80) + "`")
                .toList();
        return paths.isEmpty() ? Optional.empty() : Optional.of("paths that were not read: " + ShortList.of(paths, 40));
    }

    private static List<String> onlyIn(List<PreviewInput.Skipped> one, List<PreviewInput.Skipped> other) {
        return one.stream()
                .filter(skipped -> skipped.digest().isEmpty()
                        || other.stream().noneMatch(twin -> twin.digest().equals(skipped.digest())))
                .map(PreviewInput.Skipped::why)
                .toList();
    }
}
