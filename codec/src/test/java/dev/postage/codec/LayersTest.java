package dev.postage.codec;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the table of the codecs' packages in codec/README.md. */
class LayersTest {
    private static final String ROOT = "dev.postage.codec";
    private static final String JDK = "java..";

    /** What each package may use besides itself. A leading dot stands for {@link #ROOT}, and two trailing dots include subpackages. */
    private static final Map<String, List<String>> ALLOWED = Map.ofEntries(
            entry(".bytes", List.of(JDK)),
            entry(".input", List.of(JDK, ".bytes")),
            entry(".json", List.of(JDK)),
            entry(".amqp.type", List.of(JDK)),
            entry(".amqp.wire", List.of(JDK, ".bytes", ".amqp.type")),
            entry(".amqp", List.of(JDK, ".bytes", ".amqp.type", ".amqp.wire")),
            entry(".amqp.convert", List.of(JDK, ".bytes", ".amqp", ".amqp.type", ".amqp.wire")),
            entry(".amqp.cli", List.of(JDK, ".bytes", ".input", ".json", ".amqp..")),
            entry(".gmq.frame", List.of(JDK, ".bytes")),
            entry(".gmq.idl", List.of(JDK)),
            entry(".gmq", List.of(JDK, ".bytes", ".json", ".gmq.frame", ".gmq.idl")),
            entry(".gmq.generate", List.of(JDK, ".gmq.idl")),
            entry(".gmq.cli", List.of(JDK, ".bytes", ".input", ".json", ".gmq..")));

    private static final JavaClasses MAIN =
            new ClassFileImporter(List.of(new ImportOption.DoNotIncludeTests())).importPackages(ROOT);

    static Stream<String> packages() {
        return ALLOWED.keySet().stream().sorted();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("packages")
    void usesOnlyWhatItsRuleAllows(String name) {
        String[] allowed = Stream.concat(Stream.of(name), ALLOWED.get(name).stream())
                .map(LayersTest::qualified)
                .toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(qualified(name))
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(allowed)
                .check(MAIN);
    }

    @Test
    void everyPackageHasARule() {
        assertThat(MAIN.stream()
                        .filter(type -> !type.getSimpleName().equals("package-info"))
                        .map(JavaClass::getPackageName)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(
                        packages().map(LayersTest::qualified).toList());
    }

    @Test
    void everyPackageIsDocumented() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".java"))
                            .map(Path::getParent)
                            .distinct())
                    .allSatisfy(directory ->
                            assertThat(directory.resolve("package-info.java")).exists());
        }
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("dev.postage.(**)").should().beFreeOfCycles().check(MAIN);
    }

    private static String qualified(String name) {
        return name.startsWith(".") ? ROOT + name : name;
    }
}
