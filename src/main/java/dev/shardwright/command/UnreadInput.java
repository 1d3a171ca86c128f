package dev.shardwright.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.preview.Manifest;
import dev.shardwright.preview.Placeholders;
import dev.shardwright.preview.schema.Kinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Names the input of a preview that can matter, and that was not read or understood. */
final class UnreadInput {
    private static final Pattern OF_OURS = Pattern.compile(
            "shardwright[.]dev(?!/[a-uw-z])|nodePools|kind\\W+(" + String.join("|", Kinds.names()) + ")\\b");

    /** The kinds of Flux and Argo CD that choose, render or patch manifests. */
    private static final Set<String> DEPLOYING =
            Set.of("Kustomization", "HelmRelease", "Application", "ApplicationSet");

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
        for (Manifest other : Manifest.changedOthers(before, manifests)) {
            if (mayChangeOurs(other, before)) {
                lines.add(
                        other.id()
                                + " can change or remove resources of Shardwright: preview what it renders, for example with kustomize build");
            }
        }
        return lines.stream().distinct().toList();
    }

    /** An edited object that deploys a folder can deploy another one, or none. */
    private static boolean mayChangeOurs(Manifest other, List<Manifest> before) {
        JsonNode json = other.json();
        boolean isKustomization = !json.has("spec") && (json.has("resources") || json.has("patches"));
        return isKustomization
                || (DEPLOYING.contains(other.id().kind())
                        && (OF_OURS.matcher(json.toString()).find()
                                || (!other.id().kind().equals("HelmRelease")
                                        && json.findValue("path") != null
                                        && before.contains(other))));
    }

    private static List<String> onlyIn(List<PreviewInput.Skipped> one, List<PreviewInput.Skipped> other) {
        return one.stream()
                .filter(skipped -> skipped.content().isEmpty()
                        || other.stream().noneMatch(twin -> twin.content().equals(skipped.content())))
                .map(PreviewInput.Skipped::why)
                .toList();
    }
}
