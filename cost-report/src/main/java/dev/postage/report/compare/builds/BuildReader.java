package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Failure;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import dev.postage.report.read.BuildFolders;
import dev.postage.report.read.BuildLayout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns what a build has reported and printed into its result.
 *
 * @param folder what the names of modules are relative to
 */
record BuildReader(
        BuildTool tool, Path checkout, Path folder, Facts facts, ExternalTool.Output output, Secrets secrets) {
    /** What javac, kotlinc and groovyc print, under Maven or Gradle. */
    private static final Pattern COMPILER_ERROR =
            Pattern.compile("^(\\[ERROR] |e: ).*\\.(java|kt|groovy|scala):|\\.(java:\\d+: error|groovy: \\d+):");

    /** What a JVM prints if it cannot start or continue. Build tools only report its exit code. */
    private static final Pattern JVM_ERROR = Pattern.compile(
            "^(\\[\\w+] )?(Unrecognized (VM )?option|Error occurred during init|Error: |postage[ -]agent: |# +SIG|(Exception.*)?java\\.lang\\.(OutOfMemory|UnsupportedClassVersion)Error)");

    private static final Pattern BOILERPLATE = Pattern.compile(
            "^Failed to execute goal (\\S+?:)?|\\[ERROR] |file://|There are test failures\\.|(Please refer to|See) \\S+ for the individual.*?\\[date]\\.dumpstream\\.|Command was .*");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");
    private static final int MAX_REASON = 300;

    /** @param rewritten as in {@link Adjustments} */
    BuildResult read(List<String> rewritten) throws IOException {
        Map<String, Path> counts = takeCounts();
        Map<String, Failure> failures = failures();
        Map<String, Jar> jars = facts.values("classpath").stream()
                .collect(Collectors.toMap(file -> file, file -> Jar.of(Path.of(file))));
        List<BuiltModule> modules = facts.withKey("output")
                .map(fact -> module(fact.module(), jars))
                .distinct()
                .sorted(Comparator.comparing(BuiltModule::name))
                .toList();
        List<String> unreached =
                facts.modulesWith("unreached").stream().map(this::name).sorted().toList();
        List<Outcome> outcomes = tool.outcomes(facts, module -> hasResults(failures.get(name(module)))).stream()
                .map(this::withoutSecrets)
                .toList();
        return new BuildResult(
                modules,
                unreached,
                new TestReports(outcomes, counts),
                failures,
                Adjustments.of(facts, rewritten),
                new BuildLog(output.text(), secrets));
    }

    /**
     * Whether a build has usable results. In place, a later step such as a coverage rule may have failed only because a
     * test has failed with the agent.
     */
    private boolean hasResults(Failure failure) {
        return failure == null || (facts.has("counting") && !failure.inTests());
    }

    private String name(Path module) {
        return folder.relativize(module).toString();
    }

    private BuiltModule module(Path place, Map<String, Jar> jars) {
        Facts own = facts.about(place);
        Path target = Path.of(own.values("output").getFirst());
        BuildFolders folders = new BuildFolders(place, target, BuildLayout.reported(own::paths));
        ModuleClassPaths classPaths = new ModuleClassPaths(
                own.paths("tests"),
                own.values("classpath").stream().map(jars::get).toList(),
                own.paths(own.has("benchmarks") ? "benchmarks" : "classpath"),
                Set.copyOf(own.values("declared")));
        Optional<JavaHome> jdk = own.paths("jdk").stream()
                .flatMap(BuildReader::supportedJdk)
                .max(Comparator.comparingInt(JavaHome::feature));
        return new BuiltModule(name(place), folders, own.paths("uncompiled"), jdk, classPaths, own.has("selected"));
    }

    private static Stream<JavaHome> supportedJdk(Path home) {
        try {
            return Stream.of(JavaHome.choose(Optional.of(home), Map.of()));
        } catch (LaunchException _) {
            return Stream.empty();
        }
    }

    /** Hides the secrets in a test's message and name. The name may include its arguments. */
    private Outcome withoutSecrets(Outcome test) {
        return new Outcome(
                test.module(),
                test.className(),
                secrets.hideCredentialsIn(test.name()),
                test.status(),
                secrets.hideIn(test.message()),
                test.stopped());
    }

    /** Moves the counts out of the way of the next run. */
    private Map<String, Path> takeCounts() throws IOException {
        Map<String, Path> counts = new HashMap<>();
        for (Fact fact : facts.withKey("counts").toList()) {
            Path written = Path.of(fact.value());
            if (Files.isDirectory(written)) {
                Path aside = Files.createTempDirectory(written.getParent(), "run");
                counts.put(name(fact.module()), Files.move(written, aside.resolve("counts")));
            }
        }
        return counts;
    }

    private Map<String, Failure> failures() {
        Map<String, Failure> failures = new LinkedHashMap<>();
        facts.all().stream()
                .filter(fact -> fact.key().equals("broken") || fact.key().equals("crashed"))
                .sorted(Comparator.comparing(fact -> fact.value().isEmpty()))
                .forEach(fact -> failures.putIfAbsent(
                        name(fact.module()),
                        fact.key().equals("crashed") ? crash(fact.value()) : broken(fact.module(), fact.value())));
        facts.withKey("output")
                .forEach(fact -> tool.crash(facts.about(fact.module()), output.text())
                        .ifPresent(reason -> failures.putIfAbsent(name(fact.module()), crash(reason))));
        if (failures.isEmpty() && (output.exitCode() != 0 || !facts.has("output"))) {
            // the build itself has died, so no module's results can be trusted
            failures.put("", broken(folder, ""));
            facts.withKey("output").forEach(fact -> failures.put(name(fact.module()), failures.get("")));
        }
        return failures;
    }

    private Failure crash(String reason) {
        Optional<String> ofJvm =
                output.text().lines().filter(JVM_ERROR.asPredicate()).findFirst();
        return new Failure(readable(ofJvm.orElse(reason)), true);
    }

    /** A wrapper that cannot download its tool prints no line in the tool's format. */
    private Failure broken(Path module, String reason) {
        Stream<String> compiler = output.text()
                .lines()
                .filter(COMPILER_ERROR.asPredicate())
                .filter(line -> line.contains(module + File.separator) && reason.contains("ompil"));
        return new Failure(
                readable(Stream.concat(compiler, Stream.of(reason, tool.errors(output.text()), output.summary()))
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElseThrow()),
                false);
    }

    private String readable(String reason) {
        String text = secrets.hideIn(BOILERPLATE
                .matcher(COLOUR.matcher(reason).replaceAll(""))
                .replaceAll("")
                .replace(checkout + File.separator, ""));
        // a cut in the middle would join the start of one error to the end of another
        return PlainText.truncated(text.replaceAll("\\s+", " ").strip().replaceFirst("[.:?]$", ""), MAX_REASON);
    }
}
