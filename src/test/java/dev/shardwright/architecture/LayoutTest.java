package dev.shardwright.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a reader can find the way through the tree of sources. */
class LayoutTest {
    private static final Path MAIN = Path.of("src/main/java/dev/shardwright");
    private static final String PACKAGE_INFO = "package-info.java";

    /** The lines of a usual terminal or editor. */
    private static final long FILES_ON_A_SCREEN = 40;

    @Test
    void theFilesOfEachPackageFitOnAScreen() throws IOException {
        assertThat(classes(Path.of("src")).stream()
                        .filter(file -> !file.startsWith(MAIN.resolve("api")))
                        .collect(groupingBy(Path::getParent, counting())))
                .isNotEmpty()
                .allSatisfy((folder, files) ->
                        assertThat(files).as("files in %s", folder).isLessThanOrEqualTo(FILES_ON_A_SCREEN));
    }

    @Test
    void noTwoClassesOfTheProductHaveTheSameName() throws IOException {
        assertThat(classes(MAIN))
                .isNotEmpty()
                .map(file -> file.getFileName().toString())
                .doesNotHaveDuplicates();
    }

    @Test
    void eachPackageOfTheProductSaysWhereToBegin() throws IOException {
        List<Path> folders = paths(MAIN, Files::isDirectory);

        assertThat(folders).isNotEmpty().allSatisfy(folder -> {
            Path info = folder.resolve(PACKAGE_INFO);
            if (classes(folder).stream().anyMatch(file -> file.getParent().equals(folder))) {
                assertThat(info).content(UTF_8).contains("Begin at {@link ");
            } else {
                assertThat(named("code", info))
                        .as("the packages that %s names", info)
                        .containsAll(folders.stream()
                                .filter(below -> below.getParent().equals(folder))
                                .map(below -> MAIN.relativize(below).toString().replace('/', '.'))
                                .toList());
            }
        });
    }

    /** The compiler does not check comments. A link names a class of the same package, and code names a package. */
    @Test
    void whatAPackageInfoNamesExists() throws IOException {
        assertThat(paths(Path.of("src"), file -> file.endsWith(PACKAGE_INFO)))
                .isNotEmpty()
                .allSatisfy(info -> {
                    Path root = info.subpath(0, MAIN.getNameCount());
                    for (String name : named("link", info)) {
                        assertThat(info.resolveSibling(name + ".java")).exists();
                    }
                    for (String name : named("code", info)) {
                        assertThat(root.resolve(name.replace('.', '/'))).isDirectory();
                    }
                });
    }

    @Test
    void onlyLegacyCodeNamesARelease() throws IOException {
        String release = "(" + String.join("|", releases()) + ")";

        for (Path file : classes(MAIN)) {
            String source = Files.readString(file);
            if (file.getParent().endsWith("legacy")) {
                assertThat(source).as("%s", file).containsPattern("(?m)^@Legacy[(]upTo = \"" + release + "\"[)]");
            } else {
                assertThat(source.replaceAll("@Legacy[(]upTo = \"" + release + "\"", "")
                                .lines())
                        .as("%s names a release only in @Legacy, and only one of the upgrade notes", file)
                        .noneMatch(Pattern.compile(release + "|@Legacy[(]").asPredicate());
            }
        }
    }

    /** The commits and tags that the upgrade notes name. */
    private static List<String> releases() throws IOException {
        List<String> releases = Pattern.compile("\\b(?=[a-f]*\\d)[0-9a-f]{7,8}\\b|\\bv\\d+[.]\\d+[.]\\d+")
                .matcher(Files.readString(Path.of("docs/upgrade-notes.md")))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        assertThat(releases).isNotEmpty();
        return releases;
    }

    private static List<String> named(String tag, Path info) throws IOException {
        return Pattern.compile("[{]@" + tag + "[\\s*]+([^}]+)}")
                .matcher(Files.readString(info))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Path> classes(Path root) throws IOException {
        return paths(root, file -> file.toString().endsWith(".java") && !file.endsWith(PACKAGE_INFO));
    }

    private static List<Path> paths(Path root, Predicate<Path> isWanted) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(isWanted).toList();
        }
    }
}
