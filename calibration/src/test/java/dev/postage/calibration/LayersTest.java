package dev.postage.calibration;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LayersTest {
    private static final String ROOT = "dev.postage.calibration";
    private static final String SCENARIOS = "dev.postage.fixtures.codec";
    private static final String JMH = "org.openjdk.jmh..";

    private static final List<String> FIT_LIBRARIES = List.of(
            "ch.qos.logback..",
            "com.fasterxml.jackson..",
            "com.github.benmanes.caffeine..",
            "com.google..",
            "com.rabbitmq..",
            "com.zaxxer.hikari..",
            "io.netty..",
            "org.apache.commons.csv..",
            "org.apache.kafka..");
    private static final List<String> HELD_OUT_LIBRARIES = List.of(
            "com.nimbusds..",
            "io.micrometer..",
            "javax.xml..",
            "org.apache.avro..",
            "org.apache.logging..",
            "org.commonmark..",
            "org.json..",
            "org.jsoup..",
            "org.msgpack..",
            "org.reactivestreams..",
            "org.springframework..",
            "org.yaml..",
            "reactor..");

    /** What each package may use besides itself and {@code java}. A leading dot stands for {@link #ROOT}, and two trailing dots include subpackages. */
    private static final Map<String, List<String>> ALLOWED = Map.ofEntries(
            entry(
                    ROOT,
                    List.of(
                            ".catalog",
                            ".counting",
                            ".data",
                            ".fit",
                            ".page",
                            ".timing",
                            ".workload",
                            "dev.postage.report.launch",
                            "dev.postage.report.runs",
                            "picocli",
                            JMH)),
            entry(".workload", List.of()),
            entry(".workload.library", workloadsWith(FIT_LIBRARIES)),
            entry(".workload.heldout", workloadsWith(HELD_OUT_LIBRARIES)),
            entry(".workload.mechanism", List.of(".workload", "javax.crypto..")),
            entry(".catalog", List.of(".workload..")),
            entry(
                    ".counting",
                    List.of(".catalog", ".data", ".workload", "dev.postage.agent.counts", "dev.postage.report..")),
            entry(".timing", List.of(".catalog", ".data", ".workload", JMH)),
            entry(".data", List.of()),
            entry(".fit", List.of(".data", "dev.postage.report.runs.time", "org.hipparchus..")),
            entry(".page", List.of(".data", ".fit")));

    /** The rules only look at names, so the libraries need not be read. */
    private static final JavaClasses MAIN = ArchConfiguration.withThreadLocalScope(configuration -> {
        configuration.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter()
                .withImportOption(location -> !location.contains("/jmh_generated/"))
                .importPath(Path.of("target", "classes"));
    });

    static Stream<String> packages() {
        return ALLOWED.keySet().stream().sorted();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("packages")
    void usesOnlyWhatItsRuleAllows(String name) {
        String[] allowed = Stream.concat(Stream.of(name, "java.."), ALLOWED.get(name).stream())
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
        assertThat(MAIN.stream().map(JavaClass::getPackageName).distinct())
                .containsExactlyInAnyOrderElementsOf(
                        packages().map(LayersTest::qualified).toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("packages")
    void isDocumented(String name) {
        assertThat(Path.of("src/main/java", qualified(name).replace('.', '/'), "package-info.java"))
                .exists();
    }

    private static List<String> workloadsWith(List<String> libraries) {
        return Stream.concat(Stream.of(".workload", SCENARIOS), libraries.stream())
                .toList();
    }

    private static String qualified(String name) {
        return name.startsWith(".") ? ROOT + name : name;
    }
}
