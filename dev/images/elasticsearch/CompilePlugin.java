import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Compiles a plugin against any version of the server. The folder java has the sources for all versions. Each folder in variants
 * has the forms of one class, and the first form that compiles is taken. Arguments: the plugin's folder, the server's folder lib,
 * the release of Java, the folder for the classes, and more options of the compiler.
 */
final class CompilePlugin {
    /** Classes that the sources use, and their names in servers before they were moved. */
    private static final Map<String, String> EARLIER_NAMES = Map.of(
            "org.elasticsearch.injection.guice.Inject", "org.elasticsearch.common.inject.Inject",
            "org.elasticsearch.client.internal.Client", "org.elasticsearch.client.Client",
            "org.elasticsearch.client.internal.OriginSettingClient", "org.elasticsearch.client.OriginSettingClient",
            "org.elasticsearch.client.internal.node.NodeClient", "org.elasticsearch.client.node.NodeClient");

    private final ClassLoader server;
    private final List<String> options;

    private CompilePlugin(Path lib, String release, String classes, List<String> more) throws IOException {
        List<Path> jars = files(lib, ".jar");
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        server = new URLClassLoader(urls.toArray(URL[]::new), null);
        String path = jars.stream().map(Path::toString).collect(Collectors.joining(":"));
        // What is deprecated in one version is the only way in another.
        options = new ArrayList<>(List.of("--release", release, "-proc:none", "-Werror", "-cp", path, "-d", classes,
                "-Xlint:all,-serial,-classfile,-path,-this-escape,-deprecation,-removal"));
        options.addAll(more);
    }

    public static void main(String[] args) throws IOException {
        CompilePlugin compiler = new CompilePlugin(Path.of(args[1]), args[2], args[3], List.of(args).subList(4, args.length));
        List<JavaFileObject> sources = new ArrayList<>();
        for (Path file : files(Path.of(args[0], "java"), ".java")) {
            sources.add(compiler.source(file, file.getFileName().toString()));
        }
        try (Stream<Path> folders = Files.list(Path.of(args[0], "variants"))) {
            for (Path folder : folders.toList()) {
                sources.add(compiler.variant(folder));
            }
        }
        compiler.errors(sources).ifPresent(errors -> {
            throw new IllegalStateException(errors);
        });
    }

    private JavaFileObject variant(Path folder) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : files(folder, ".java")) {
            JavaFileObject source = source(file, folder.getFileName() + ".java");
            Optional<String> errors = errors(List.of(source));
            if (errors.isEmpty()) {
                return source;
            }
            all.append(errors.get());
        }
        throw new IllegalStateException("No file in " + folder + " fits this version of the server. Add one.\n" + all);
    }

    private JavaFileObject source(Path file, String name) throws IOException {
        String text = Files.readString(file);
        for (Map.Entry<String, String> names : EARLIER_NAMES.entrySet()) {
            if (server.getResource(names.getKey().replace('.', '/') + ".class") == null) {
                text = text.replace(names.getKey(), names.getValue());
            }
        }
        String content = text;
        return new SimpleJavaFileObject(URI.create("source:///" + name), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return content;
            }
        };
    }

    private Optional<String> errors(List<JavaFileObject> sources) {
        StringWriter output = new StringWriter();
        boolean compiled = ToolProvider.getSystemJavaCompiler().getTask(output, null, null, options, null, sources).call();
        return compiled ? Optional.empty() : Optional.of(output.toString());
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> found = Files.walk(folder)) {
            return found.filter(p -> p.toString().endsWith(ending)).sorted().toList();
        }
    }
}
