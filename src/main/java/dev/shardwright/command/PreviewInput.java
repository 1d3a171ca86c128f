package dev.shardwright.command;

import dev.shardwright.capacity.InvalidInputException;
import dev.shardwright.preview.schema.Kinds;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One side of a preview: what was read from its files and directories, and what was not. */
final class PreviewInput {
    private static final Pattern MAY_MATTER = Pattern.compile(
            "(?i:shardwright)|kind\\W+(\\w*Secret|Namespace|" + String.join("|", Kinds.names()) + ")\\b");

    /**
     * Input that was not read.
     *
     * @param content identifies it. If both sides have the same, it does not matter. Empty if it always does
     */
    record Skipped(String why, Optional<String> content) {}

    final ManifestFiles files = new ManifestFiles("preview");
    final List<Environments.Source> sources = new ArrayList<>();
    final List<Skipped> skipped = new ArrayList<>();
    private final boolean isOld;
    private final String kubectl;

    PreviewInput(List<String> names, InputStream in, boolean isOld, boolean allowsEmpty, String kubectl) {
        this.kubectl = kubectl;
        this.isOld = isOld;
        for (String name : names) {
            if (!name.equals("-") && new File(name).isDirectory()) {
                Path top = absolute(name);
                directory(
                        top,
                        names.size() > 1 && top.getParent() != null ? top.getParent() : top,
                        files.manifestsIn(name, allowsEmpty));
            } else {
                add(
                        name.equals("-")
                                ? TextFile.read("standard input", in, ManifestFiles.MOST_MEGABYTES)
                                : TextFile.read(name, ManifestFiles.MOST_MEGABYTES),
                        Path.of(""),
                        true);
            }
        }
    }

    /** Whether a text can have, patch or supply one of our resources. */
    private static boolean mayMatter(String text) {
        return MAY_MATTER.matcher(text).find();
    }

    private void directory(Path top, Path base, List<String> names) {
        List<Path> all = names.stream().map(PreviewInput::absolute).toList();
        List<Path> charts = all.stream()
                .filter(file -> file.endsWith("Chart.yaml"))
                .map(Path::getParent)
                .toList();
        Kustomizations kustomizations = new Kustomizations(top, all);
        for (Path overlay : kustomizations.overlays()) {
            if (charts.stream().anyMatch(overlay::startsWith)) {
                continue;
            }
            String command = "kustomize build " + shown(overlay);
            Kustomizations.build(overlay, command, kubectl)
                    .ifPresentOrElse(
                            built -> add(built, base.relativize(overlay), false),
                            () -> notBuilt(overlay, kustomizations.partsOf(overlay), top));
        }
        for (Path chart : charts) {
            String text = textOf(all.stream().filter(file -> file.startsWith(chart)));
            skipped.add(new Skipped(
                    shown(chart) + " is a Helm chart: " + ManifestFiles.render("preview"),
                    Optional.of(text).filter(any -> !text.contains(Kinds.API_VERSION))));
        }
        for (String name : names) {
            Path path = absolute(name);
            if (kustomizations.uses(path) || charts.stream().anyMatch(path::startsWith)) {
                continue;
            }
            if (kustomizations.surrounds(path)) {
                read(name)
                        .map(TextFile::text)
                        .filter(PreviewInput::mayMatter)
                        .ifPresent(text -> skipped.add(new Skipped(
                                name + ": no kustomization names it. If it is applied, preview it by its name",
                                Optional.of(text))));
            } else {
                read(name).ifPresent(file -> add(file, base.relativize(path.getParent()), false));
            }
        }
    }

    private void notBuilt(Path overlay, List<Path> parts, Path top) {
        String why = shown(overlay)
                + " was not built: its kustomization has a mistake, or there is neither kustomize nor kubectl. To see which, run kustomize build "
                + shown(overlay) + ". You can also preview what that prints";
        String text = textOf(parts.stream().filter(part -> part.startsWith(top) && Files.isRegularFile(part)));
        boolean isOurs = text.contains(Kinds.API_VERSION);
        if (isOurs && !isOld) {
            throw new InvalidInputException(why);
        }
        boolean isUnrelated = !mayMatter(text)
                && !text.contains("secretGenerator")
                && parts.stream().allMatch(part -> part.startsWith(top));
        skipped.add(new Skipped(why, Optional.of(text).filter(any -> isUnrelated)));
    }

    private String textOf(Stream<Path> paths) {
        return paths.flatMap(file -> read(shown(file)).stream())
                .map(TextFile::text)
                .collect(Collectors.joining("\n"));
    }

    private Optional<TextFile> read(String name) {
        try {
            return Optional.of(TextFile.read(name, ManifestFiles.MOST_MEGABYTES));
        } catch (InvalidInputException e) {
            skipped.add(new Skipped(e.getMessage(), Optional.empty()));
            return Optional.empty();
        }
    }

    /** Only a mistake in a new file of ours, or in one that the user has named, ends the preview. */
    private void add(TextFile file, Path folder, boolean isNamed) {
        files.count(file);
        try {
            sources.add(new Environments.Source(folder, files.parse(file)));
        } catch (InvalidInputException e) {
            boolean isOurs = isNamed || file.text().contains(Kinds.API_VERSION);
            if (isOurs && !isOld) {
                throw e;
            }
            skipped.add(new Skipped(e.getMessage(), Optional.of(file.text()).filter(any -> !isOurs)));
        }
    }

    private static Path absolute(String name) {
        return Path.of(name).toAbsolutePath().normalize();
    }

    private static String shown(Path path) {
        Path here = absolute("");
        return path.startsWith(here) && !path.equals(here)
                ? here.relativize(path).toString()
                : path.toString();
    }
}
