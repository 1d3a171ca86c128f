package dev.shardwright.cli.convert.draft;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.Settings;
import dev.shardwright.cli.convert.source.SourcePod;
import dev.shardwright.cli.convert.source.ValueList;
import java.util.List;
import java.util.Optional;

/** A user's Secret with the certificate that all nodes show to each other. */
public final class TransportSecret {
    public static final String SSL = "xpack.security.transport.ssl.";

    private static final List<String> SETTINGS = List.of("certificate", "key", "certificate_authorities");
    private static final List<String> KEYS = List.of("tls.crt", "tls.key", "ca.crt");

    private TransportSecret() {}

    /** The files that the settings name for the certificate, its key and its authorities. */
    public static List<String> files(Settings settings) {
        return SETTINGS.stream()
                .flatMap(name -> settings.peek(SSL + name).stream())
                .flatMap(setting -> ValueList.of(setting.value()).stream())
                .toList();
    }

    /** Takes the settings that name the files, if spec.transport.tls.secretName can replace them. */
    public static void convert(ClusterDraft cluster, PoolDraft pool) {
        Settings settings = pool.settings();
        Optional<Field> from = settings.peek(SSL + SETTINGS.getFirst()).map(Settings.Setting::field);
        if (from.isPresent() && convert(cluster, pool, files(settings), from.get())) {
            SETTINGS.forEach(name -> settings.take(SSL + name));
        }
    }

    /** Sets the field if these {@link #files} are the usual keys of one Secret. Returns whether they are. */
    public static boolean convert(ClusterDraft cluster, PoolDraft pool, List<String> paths, Field from) {
        List<SourcePod.MountedFile> files =
                paths.stream().map(pool.pod()::file).flatMap(Optional::stream).toList();
        List<String> secrets =
                files.stream().map(SourcePod.MountedFile::secretName).distinct().toList();
        boolean fits = paths.size() == KEYS.size()
                && files.stream().map(SourcePod.MountedFile::key).toList().equals(KEYS)
                && secrets.size() == 1
                && !secrets.getFirst().isEmpty();
        if (fits) {
            cluster.set("/transport/tls/secretName", TextNode.valueOf(secrets.getFirst()), from);
        }
        return fits;
    }
}
