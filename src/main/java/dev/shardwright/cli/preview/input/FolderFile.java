package dev.shardwright.cli.preview.input;

import dev.shardwright.cli.manifests.ManifestFiles;
import dev.shardwright.cli.terminal.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file below a named folder, or a link that leads to none.
 *
 * @param behind the hidden path or the link to a folder through which it was reached
 */
record FolderFile(Path path, Optional<Path> behind) {
    private static final Pattern PROSE = Pattern.compile("(?i).*[.](md|rst|adoc|png|svg)|README([.]txt)?");
    private static final Pattern SOURCE = Pattern.compile(
            "(?i).*[.](jsonnet|libsonnet|cue|tgz|gz|tar|zip|enc|age|gpg)|[.]sourceignore|[.]argocd-source.*|kustomization.*");
    private static final Pattern OBJECT = Pattern.compile("apiVersion|nodePools|\\bkind\\W+[A-Z]");

    static List<FolderFile> below(Path top) throws IOException {
        List<FolderFile> found = new ArrayList<>();
        new FolderFile(top, Optional.empty()).walk(top, new HashSet<>(), found);
        return found;
    }

    private void walk(Path top, Set<Path> followed, List<FolderFile> found) throws IOException {
        if (!Files.isDirectory(path)
                || !Files.isReadable(path)
                || path.endsWith(".git")
                || (Files.isSymbolicLink(path)
                        && (top.startsWith(path.toRealPath()) || !followed.add(path.toRealPath())))) {
            found.add(this);
            return;
        }
        try (Stream<Path> children = Files.list(path)) {
            for (Path child : children.sorted().toList()) {
                boolean hides = child.getFileName().toString().startsWith(".")
                        || (Files.isSymbolicLink(child) && Files.isDirectory(child));
                new FolderFile(child, behind.isEmpty() && hides ? Optional.of(child) : behind)
                        .walk(top, followed, found);
            }
        }
    }

    boolean isManifest() {
        return behind.isEmpty() && Files.isRegularFile(path) && isNamed(ManifestFiles.MANIFEST);
    }

    boolean isProse() {
        return isNamed(PROSE) || path.endsWith(".git");
    }

    boolean canHoldManifests(String content) {
        return !Files.isRegularFile(path)
                || isNamed(SOURCE)
                || OBJECT.matcher(content).find();
    }

    /** Its bytes as text, or the target of a link to no file; empty if it is too large or cannot be read. */
    Optional<String> content() {
        try {
            if (!Files.isRegularFile(path)) {
                return Optional.of(Files.readSymbolicLink(path).toString());
            }
            return Files.size(path) > (long) PreviewInput.FILE_MEGABYTES * TextFile.MEGABYTE
                    ? Optional.empty()
                    : Optional.of(Files.readString(path, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private boolean isNamed(Pattern pattern) {
        return pattern.matcher(path.getFileName().toString()).matches();
    }
}
