package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.PointCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real Spock, Kotest and Kotlin tests are counted under the names in their source code. */
@Tag("ci")
class SourceNamesIT {
    private static final String PACKAGE = "dev.postage.agent.traces.";

    private static final String SPEC = """
            abstract class Base extends spock.lang.Specification {
                def "is inherited"() { expect: true }
            }
            class TillSpec extends Base {
                def 'makes "#n" arrays\\n'() {
                    expect: make(n)
                    where: n << [1, 1, 1, 2]
                }
                @groovy.transform.CompileStatic
                static boolean make(int n) { for (int i = 0; i < n; i++) { byte[] made = new byte[64] }; true }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void namesKotlinFunctions() throws IOException {
        assertThat(count("", PACKAGE + "MangledNames").values())
                .extracting(PointCounts::sourceName, test -> test.first().blocks())
                .containsExactlyInAnyOrder(
                        tuple("is internal", 1L),
                        tuple("is well-defined", 2L),
                        tuple("pays", 3L),
                        tuple("suspends", 4L));
    }

    @Test
    void countsKotestTestsButNotTheirContainers() throws IOException {
        String specs = PACKAGE + String.join(";" + PACKAGE, "FlatSpec", "NestedSpec", "StorySpec", "AnnotatedSpec");
        Map<String, PointCounts> tests = count(",tree=on", "io.kotest.engine.launcher.MainKt", "--specs", specs);
        String makes = "FlatSpec.makes %d <\"gr\u00f6\u00dfe\"> #1";
        String nested = "NestedSpec.a till -- ";
        assertThat(tests)
                .containsOnlyKeys(
                        makes.replace("%d", "0"),
                        makes.replace("%d", "1"),
                        makes.replace("%d", "2"),
                        nested + "moves 0",
                        nested + "moves 1",
                        nested + "moves 2",
                        nested + "fails",
                        nested + "fails later",
                        nested + "repeats",
                        "StorySpec.Given: a till -- When: it is empty -- Then: it sums",
                        "AnnotatedSpec.adds");
        assertOneMoreArray(
                tests.get(makes.replace("%d", "1")).first(),
                tests.get(makes.replace("%d", "2")).first());
        assertOneMoreArray(
                tests.get(nested + "moves 1").first(),
                tests.get(nested + "moves 2").first());
        assertThat(tests.get(nested + "fails").thrown()).isOne();
        assertThat(tests.get(nested + "fails later").thrown()).isOne();
        assertThat(tests.get(nested + "repeats").runs()).isEqualTo(3);
        assertThat(tests.get(nested + "repeats").method().className()).startsWith(PACKAGE + "NestedSpec$");
    }

    @Test
    void countsEachIterationOfASpockFeatureAsARun() throws IOException {
        Path source = Files.writeString(folder.resolve("TillSpec.groovy"), SPEC);
        ChildJvm.Ended compiled = java(
                List.of("org.codehaus.groovy.tools.FileSystemCompiler", "-d", folder.toString(), source.toString()));
        assertThat(compiled.exitCode()).as(compiled.err()).isZero();
        Map<String, PointCounts> tests =
                count("", "org.junit.platform.console.ConsoleLauncher", "execute", "-c", "TillSpec");
        String makes = "TillSpec.makes \"#n\" arrays\n";
        assertThat(tests).containsOnlyKeys("TillSpec.is inherited", makes);
        assertThat(tests.get(makes).runs()).isEqualTo(4);
        assertOneMoreArray(tests.get(makes).lowest(), tests.get(makes).highest());
    }

    private static void assertOneMoreArray(PointCounts.Cost less, PointCounts.Cost more) {
        assertThat(more.blocks() - less.blocks()).isOne();
        assertThat(more.bytes() - less.bytes()).isEqualTo(80);
    }

    private Map<String, PointCounts> count(String options, String... program) throws IOException {
        Path out = folder.resolve("run.counts");
        List<String> words = new ArrayList<>(List.of("-javaagent:" + ChildRun.AGENT + "=out=" + out + options));
        words.addAll(List.of(program));
        ChildJvm.Ended ended = java(words);
        List<PointCounts> tests = CountsReader.read(out).points();
        assertThat(tests).as(ended.out() + ended.err()).isNotEmpty();
        return tests.stream()
                .collect(Collectors.toMap(
                        test -> test.className().replace(PACKAGE, "") + "." + test.sourceName(), test -> test));
    }

    private ChildJvm.Ended java(List<String> words) {
        List<String> classPath = new ArrayList<>(List.of(folder.toString(), "target/spock/*"));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.matches(".*(test-classes|groovy|kotest|jetbrains|ajalt|jna|diffutils|opentest4j).*")) {
                classPath.add(entry);
            }
        }
        List<String> command = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", String.join(File.pathSeparator, classPath)));
        command.addAll(words);
        return ChildJvm.run(TestJdk.tested(), command, folder);
    }
}
