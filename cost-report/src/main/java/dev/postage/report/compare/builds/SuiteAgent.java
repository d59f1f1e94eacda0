package dev.postage.report.compare.builds;

import dev.postage.report.launch.UserJdk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The agent in the test JVMs of a build.
 *
 * @param jar an absolute path
 * @param classCache an existing folder, which all modules and commits share
 * @param options further options of the agent, each as {@code key=value}
 * @param inPlace whether it comes as in the user's own build: beside JaCoCo, and without more time or stack
 */
public record SuiteAgent(Path jar, Path classCache, List<String> options, boolean inPlace) {

    /** Instrumented methods have larger frames. */
    private static final String STACK_SIZE = "-Xss8m";

    /** Optimising instrumented code that is only warm takes longer than it saves. The build plugins pass the same. */
    private static final List<String> JIT_OPTIONS = List.of(
            "-XX:Tier4InvocationThreshold=500000",
            "-XX:Tier4MinInvocationThreshold=60000",
            "-XX:Tier4CompileThreshold=1500000",
            "-XX:Tier4BackEdgeThreshold=4000000");

    /** Jazzer would add its probes to all classes, and every test that runs after a fuzz test would pay for them. */
    private static final String NO_FUZZING_PROBES = "-Djazzer.hooks=false";

    /** Up to Java 15, reflection could reach into the JDK. These are the packages that old libraries use that for. */
    private static final List<String> ONCE_OPEN = List.of(
            "java.lang",
            "java.lang.reflect",
            "java.lang.invoke",
            "java.io",
            "java.math",
            "java.net",
            "java.nio",
            "java.text",
            "java.time",
            "java.util",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "java.util.regex",
            "sun.nio.ch");

    /** These versions of JaCoCo open {@code java.lang} to all tests, and many a project depends on that without knowing. */
    private static final String OLD_JACOCO = "0\\.8\\.[3-8]";

    /** The agent of a copy of the build. */
    public SuiteAgent(Path jar, Path classCache, List<String> options) {
        this(jar, classCache, options, false);
    }

    /** The same agent with further options. */
    public SuiteAgent with(String... more) {
        List<String> all = Stream.concat(options.stream(), Stream.of(more)).toList();
        return new SuiteAgent(jar, classCache, all, inPlace);
    }

    /** The same agent under the conditions of the user's own build. */
    public SuiteAgent asInPlace() {
        return new SuiteAgent(jar, classCache, options, true);
    }

    /** Adds its settings. The build puts the default options before its own, and replaces {@code {counts}} with a folder. */
    void writeTo(BuildExchange exchange) throws IOException {
        Path progress = exchange.runningTests().resolve("{pid}");
        Stream<String> files = Stream.of("out={counts}/{pid}.counts", "woven=" + classCache, "progress=" + progress);
        String all = Stream.concat(files, options.stream())
                .map(option -> option.replace(",", ",,"))
                .collect(Collectors.joining(","));
        exchange.set("agent", List.of("-javaagent:" + jar + "=" + all));
        exchange.set("trial", inPlace);
        List<String> defaults = new ArrayList<>(inPlace ? List.of() : List.of(STACK_SIZE, NO_FUZZING_PROBES));
        defaults.addAll(JIT_OPTIONS);
        exchange.set("default-options", defaults);
        exchange.set("java", List.of(UserJdk.current().forOldTests().executable()));
        List<String> forOldJava = new ArrayList<>(List.of("-XX:+IgnoreUnrecognizedVMOptions"));
        ONCE_OPEN.forEach(name -> forOldJava.add(opening(name)));
        exchange.set("old-java-options", forOldJava);
        exchange.set("old-jacoco", List.of(OLD_JACOCO));
        exchange.set("old-jacoco-options", List.of(opening("java.lang")));
    }

    private static String opening(String packageName) {
        return "--add-opens=java.base/" + packageName + "=ALL-UNNAMED";
    }
}
