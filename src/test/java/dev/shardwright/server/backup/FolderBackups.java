package dev.shardwright.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.server.ElasticRequests;
import dev.shardwright.server.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The server of a site, with a repository in a folder. */
record FolderBackups(Site resources) implements Backups {
    static FolderBackups in(Site site) {
        FolderBackups backups = new FolderBackups(site);
        site.apply(
                "SnapshotRepository",
                backups.repository(),
                "clusterRef: {name: es}\nfs: {location: " + backups.folder() + "}");
        backups.awaitVerified();
        backups.index(OLD, 100);
        return backups;
    }

    @Override
    public ElasticRequests elastic() {
        return resources.elastic();
    }

    @Override
    public String clusterName() {
        return Site.CLUSTER;
    }

    @Override
    public String repository() {
        return "backups";
    }

    @Override
    public List<String> files(String pattern) {
        try (Stream<Path> files = Files.walk(folder())) {
            return files.filter(Files::isRegularFile)
                    .map(file -> folder().relativize(file).toString())
                    .filter(file -> file.matches(pattern))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void lose(List<String> files) {
        assertThat(files)
                .isNotEmpty()
                .allMatch(file -> folder().resolve(file).toFile().delete());
    }

    private Path folder() {
        return resources.folder(repository());
    }
}
