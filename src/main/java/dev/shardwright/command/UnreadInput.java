package dev.shardwright.command;

import dev.shardwright.preview.Manifest;
import dev.shardwright.preview.Placeholders;
import dev.shardwright.preview.files.Deployers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the input of a preview that can matter, and that was not read or understood. */
final class UnreadInput {
    private static final int MOST_PATHS = 40;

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
        String paths = input.unread.stream()
                .limit(MOST_PATHS)
                .map(path -> "`%.80s`".formatted(path.toString().replaceAll("[^\\w./ -]", "?")))
                .collect(Collectors.joining(", "));
        String more = input.unread.size() > MOST_PATHS ? " and " + (input.unread.size() - MOST_PATHS) + " more" : "";
        return paths.isEmpty() ? Optional.empty() : Optional.of("paths that were not read: " + paths + more);
    }

    private static List<String> onlyIn(List<PreviewInput.Skipped> one, List<PreviewInput.Skipped> other) {
        return one.stream()
                .filter(skipped -> skipped.digest().isEmpty()
                        || other.stream().noneMatch(twin -> twin.digest().equals(skipped.digest())))
                .map(PreviewInput.Skipped::why)
                .toList();
    }
}
