package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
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

/**
 * With {@code seeds=fixed}, a test's random data depends on nothing but its name.
 *
 * <p>JUnit is real, but jqwik is a stand-in, because of its usage terms. The stand-in has what the agent relies on: the
 * name of the annotation, and an engine of the JUnit Platform that draws a seed before it calls the test method.
 */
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

    private static final String ANNOTATION = """
            package net.jqwik.api;
            import java.lang.annotation.*;
            @Retention(RetentionPolicy.RUNTIME) public @interface Property { int tries(); }
            """;

    private static final String ENGINE = """
            import java.lang.reflect.Method;
            import java.util.Random;
            import java.util.concurrent.ThreadLocalRandom;
            import net.jqwik.api.Property;
            import org.junit.platform.commons.support.*;
            import org.junit.platform.engine.*;
            import org.junit.platform.engine.discovery.ClassSelector;
            import org.junit.platform.engine.support.descriptor.*;
            public class PropertyEngine implements TestEngine {
                static class PropertyTest extends AbstractTestDescriptor {
                    final Method method;
                    PropertyTest(UniqueId engine, Method method) {
                        super(engine.append("property", method.toString()), method.getName());
                        this.method = method;
                    }
                    public Type getType() { return Type.TEST; }
                }
                public String getId() { return "properties"; }
                public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
                    EngineDescriptor engine = new EngineDescriptor(id, getId());
                    for (ClassSelector selector : request.getSelectorsByType(ClassSelector.class)) {
                        for (Method method : selector.getJavaClass().getDeclaredMethods()) {
                            if (method.isAnnotationPresent(Property.class)) engine.addChild(new PropertyTest(id, method));
                        }
                    }
                    return engine;
                }
                public void execute(ExecutionRequest request) {
                    EngineExecutionListener listener = request.getEngineExecutionListener();
                    TestDescriptor engine = request.getRootTestDescriptor();
                    listener.executionStarted(engine);
                    for (TestDescriptor test : engine.getChildren()) {
                        listener.executionStarted(test);
                        check(((PropertyTest) test).method);
                        listener.executionFinished(test, TestExecutionResult.successful());
                    }
                    listener.executionFinished(engine, TestExecutionResult.successful());
                }
                static void check(Method method) {
                    Random random = new Random(ThreadLocalRandom.current().nextLong());
                    Object instance = ReflectionSupport.newInstance(method.getDeclaringClass());
                    for (int i = method.getAnnotation(Property.class).tries(); i > 0; i--) {
                        ReflectionSupport.invokeMethod(method, instance, random.longs(3).toArray());
                    }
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
                @Property(tries = 2) void rings(long[] cents) throws Exception {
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
                "-cp",
                classPath,
                "org.junit.platform.console.ConsoleLauncher",
                "execute"));
        words.addAll(List.of(selection));
        ChildJvm.runTool(TestJdk.tested(), words, folder);
        RawCounts counts = CountsReader.read(out);
        assertThat(counts.coverage().failed()).isEmpty();
        assertThat(counts.points()).anyMatch(test -> test.className().equals("TillProperties") && test.runs() == 2);
        return Files.readAllLines(log).stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.groupingBy(
                        line -> line[0], Collectors.mapping(line -> line[1], Collectors.toList())));
    }

    /** Returns the class path of JUnit and the stand-in. */
    private String libraries() throws IOException {
        String junit = Stream.of("spock", "supported-libraries", "libraries")
                .flatMap(name -> Stream.of(new File("target", name).listFiles()))
                .filter(jar -> jar.getName().startsWith("junit-platform-console"))
                .map(File::getAbsolutePath)
                .collect(Collectors.joining(File.pathSeparator));
        Path registration = folder.resolve("registration");
        Path services = Files.createDirectories(registration.resolve("META-INF/services"));
        Files.writeString(services.resolve("org.junit.platform.engine.TestEngine"), "PropertyEngine");
        String classPath = compile("engine", "PropertyEngine", ENGINE, compile("api", "Property", ANNOTATION, junit));
        // last, so that the engine runs after JUnit's tests, whose draws must not change its seed
        return classPath + File.pathSeparator + registration;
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
