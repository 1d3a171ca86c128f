package dev.shardwright.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What each class of the product names in its class files: classes and resources, such as cli/why/WhyCommand. Unlike
 * ArchUnit, this shows the use of a constant. A nested class and a generated builder count as their source file.
 */
record ClassReferences(Map<String, Set<String>> byClass) {
    private static final Path CLASSES = Path.of("target/classes/dev/shardwright");
    private static final Path SOURCES = Path.of("src/main/java/dev/shardwright");
    private static final Pattern NAME = Pattern.compile("dev/shardwright/([\\w/-]+)");

    static ClassReferences read() throws IOException {
        Map<String, Set<String>> byClass = new TreeMap<>();
        try (Stream<Path> files = Files.walk(CLASSES)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                String name = source(CLASSES.relativize(file).toString().replaceFirst("[$.].*", ""));
                Set<String> named = byClass.computeIfAbsent(name, any -> new TreeSet<>());
                NAME.matcher(Files.readString(file, ISO_8859_1))
                        .results()
                        .forEach(found -> named.add(source(found.group(1))));
            }
        }
        return new ClassReferences(byClass);
    }

    private static String source(String name) {
        boolean isGenerated = name.endsWith("Builder") && !Files.exists(SOURCES.resolve(name + ".java"));
        return isGenerated ? name.replaceFirst("Builder$", "") : name;
    }

    Stream<String> classes() {
        return byClass.keySet().stream();
    }

    /** These classes, and all that they use, directly or through others. The search follows only accepted classes. */
    Set<String> reachedFrom(Collection<String> roots, Predicate<String> accepted) {
        Set<String> reached = new TreeSet<>(roots);
        Deque<String> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            for (String used : byClass.get(open.remove())) {
                if (byClass.containsKey(used) && accepted.test(used) && reached.add(used)) {
                    open.add(used);
                }
            }
        }
        return reached;
    }
}
