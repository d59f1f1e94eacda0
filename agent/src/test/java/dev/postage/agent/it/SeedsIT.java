package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code seeds=fixed}, a test's random data depends on nothing but its name. */
@Tag("ci")
@Tag("each-jdk")
class SeedsIT {
    private static final String MAIN = """
            public class Till {
                static double jitter;
                public static void rings() {
                    if (Boolean.getBoolean("changed")) jitter = new java.util.Random().nextInt() + Math.random();
                }
            }
            """;

    private static final String TESTS = """
            import java.nio.file.*;
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.function.Supplier;
            import net.jqwik.api.*;
            import org.junit.jupiter.api.*;
            class TillTest {
                static final Random SHARED = new Random();
                static void log(String name, Supplier<Object> data) throws Exception {
                    Till.rings();
                    Files.writeString(Path.of(System.getProperty("log")), name + " " + data.get() + "\\n",
                            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
                @Test void added() {
                    if (Boolean.getBoolean("changed")) Till.jitter = SHARED.nextInt() + Math.random();
                }
                @RepeatedTest(2) void draws() throws Exception {
                    log("gaussian", () -> { Random r = new Random(); r.nextGaussian(); return r.nextLong(); });
                    log("random", () -> new Random().nextLong());
                    log("shared", SHARED::nextLong);
                    log("math", Math::random);
                    log("local", () -> ThreadLocalRandom.current().nextLong());
                    log("splittable", () -> new SplittableRandom().nextLong());
                    log("default", () -> java.util.random.RandomGenerator.getDefault().nextLong());
                    log("pool", () -> CompletableFuture.supplyAsync(Math::random, r -> new Thread(r).start()).join());
                    log("uuid", UUID::randomUUID);
                }
                @Test void keepsItsOwnSeed() throws Exception {
                    log("own", () -> new Random(7).nextLong());
                    log("own", () -> { Random r = new Random(); r.setSeed(7); return r.nextLong(); });
                }
            }
            class TillProperties {
                @Property(tries = 2, edgeCases = EdgeCasesMode.NONE) void rings(@ForAll long[] cents) throws Exception {
                    TillTest.log("property", () -> Arrays.toString(cents));
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void otherTestsAndDrawsOfTheMainCodeDoNotChangeATestsData() throws IOException {
        String classPath = compile("test-classes", "TillTest", TESTS, compile("classes", "Till", MAIN, libraries()));

        Map<String, List<String>> base = draw(classPath, false, "-m", "TillTest#draws", "-c", "TillProperties");
        Map<String, List<String>> changed = draw(classPath, true, "-c", "TillTest", "-c", "TillProperties");

        assertThat(changed.remove("own")).containsOnly("-4967725919621401576").hasSize(2);
        assertThat(changed.remove("uuid")).doesNotContainAnyElementsOf(base.remove("uuid"));
        assertThat(changed).isEqualTo(base).hasSize(9);
        assertThat(base.values().stream().flatMap(List::stream)).hasSize(18).doesNotHaveDuplicates();
    }

    /** Returns what each source gave. */
    private Map<String, List<String>> draw(String classPath, boolean changed, String... selection) throws IOException {
        Path log = folder.resolve(changed + ".log");
        Path out = folder.resolve(changed + ".counts");
        List<String> words = new ArrayList<>(List.of(
                "-javaagent:" + ChildRun.AGENT + "=seeds=fixed,methods=on,out=" + out + ",woven=" + folder,
                "-Dchanged=" + changed,
                "-Dlog=" + log,
                "-Djqwik.database=",
                "-cp",
                classPath,
                "org.junit.platform.console.ConsoleLauncher",
                "execute"));
        words.addAll(List.of(selection));
        ChildJvm.runTool(TestJdk.tested(), words, folder);
        assertThat(CountsReader.read(out).coverage().failed()).isEmpty();
        return Files.readAllLines(log).stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.groupingBy(
                        line -> line[0], Collectors.mapping(line -> line[1], Collectors.toList())));
    }

    private static String libraries() {
        Stream<File> launcher = Stream.of("spock", "supported-libraries", "libraries")
                .flatMap(name -> Stream.of(new File("target", name).listFiles()));
        Stream<File> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, 0))
                .map(File::new);
        return Stream.concat(launcher, own)
                .filter(jar -> jar.getName().matches("(junit-platform-console|jqwik).*"))
                .map(File::getAbsolutePath)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the class path with the new folder. */
    private String compile(String target, String name, String source, String classPath) throws IOException {
        String classes = folder.resolve("target").resolve(target).toString();
        String file = Files.writeString(folder.resolve(name + ".java"), source).toString();
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "--release", "17", "-cp", classPath, "-d", classes, file))
                .isZero();
        return classes + File.pathSeparator + classPath;
    }
}
