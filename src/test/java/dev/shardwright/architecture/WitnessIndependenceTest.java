package dev.shardwright.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A witness that used code of the operator could repeat its mistakes. */
class WitnessIndependenceTest {
    private static final String WITNESS = "dev.shardwright.witness";

    @Test
    void witnessUsesNoOtherClassOfTheProject() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAPackage("dev.shardwright..").and(resideOutsideOfPackage(WITNESS)))
                .check(new ClassFileImporter().importPackages(WITNESS));
    }

    /** The compiler copies constants, so the classes do not show where they came from. */
    @Test
    void witnessUsesNoConstantOfTheProject() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/java", WITNESS.replace('.', '/')))) {
            assertThat(files.toList()).isNotEmpty().allSatisfy(file -> assertThat(Files.readString(file))
                    .as(file.toString())
                    .doesNotContainPattern("dev[.]shardwright[.](?!witness)"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "src/test/java/dev/shardwright/checker",
                "src/e2e/java/dev/shardwright/e2e/endurance",
                "src/e2e/java/dev/shardwright/e2e/recovery"
            })
    void randomTestsNameNoClassOfTheOperator(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.toList()).isNotEmpty().allSatisfy(file -> assertThat(Files.readString(file))
                    .as(file.toString())
                    .doesNotContainPattern(
                            "dev[.]shardwright[.](?!witness|checker|e2e[.]|server[.]backup[.]RequestedRuns)"));
        }
    }
}
