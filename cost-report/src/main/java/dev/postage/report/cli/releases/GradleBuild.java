package dev.postage.report.cli.releases;

import dev.postage.report.cli.releases.TestResults.Outcome;
import dev.postage.report.cli.releases.TestResults.Status;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a Gradle project through an init script, so the project need not apply any plugin. The script, {@code
 * upgrade.init.gradle}, describes the files that the two exchange.
 *
 * @param wrapper empty to use the Gradle on the {@code PATH}
 * @param exchange the folder of those files
 */
record GradleBuild(Optional<BuildWrapper> wrapper, Path folder, Path exchange, Cleanup cleanup) implements Build {
    private static final String SCRIPT = "upgrade.init.gradle";
    private static final String WRAPPER = BuildWrapper.WINDOWS ? "gradlew.bat" : "gradlew";
    private static final int ERROR_LINES = 4;

    static Optional<Build> in(Path folder, Path original, Path scratch, Cleanup cleanup) {
        if (Stream.of("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
                .noneMatch(name -> Files.isRegularFile(folder.resolve(name)))) {
            return Optional.empty();
        }
        // projects that ignore *.jar have a complete wrapper only in the working copy
        Optional<BuildWrapper> wrapper = Stream.of(folder, original)
                .flatMap(place -> BuildWrapper.find(place, WRAPPER).stream())
                .min(Comparator.comparing(GradleBuild::lacksJar));
        return Optional.of(new GradleBuild(wrapper, folder, scratch, cleanup));
    }

    private static boolean lacksJar(BuildWrapper wrapper) {
        return !Files.exists(wrapper.script().resolveSibling("gradle/wrapper/gradle-wrapper.jar"));
    }

    @Override
    public List<BuiltModule> compile(String name) throws LaunchException, IOException, InterruptedException {
        try (InputStream script = GradleBuild.class.getResourceAsStream(SCRIPT)) {
            Files.copy(script, exchange.resolve(SCRIPT));
        }
        ExternalTool.Result result = run("postageUpgradeDescribe");
        if (result.exitCode() != 0) {
            throw new LaunchException(name + " does not build: " + errors(result));
        }
        return rows("modules").stream().collect(Collectors.groupingBy(row -> Path.of(row.get(0)))).entrySet().stream()
                .map(module -> module(module.getKey(), module.getValue()))
                .sorted(Comparator.comparing(BuiltModule::name))
                .toList();
    }

    private BuiltModule module(Path place, List<List<String>> rows) {
        return new BuiltModule(
                folder.relativize(place).toString(),
                place,
                values(rows, "output").map(Path::of).findFirst().orElseThrow(),
                values(rows, "tests").map(Path::of).toList(),
                values(rows, "classpath").map(Path::of).map(Jar::of).toList(),
                Set.copyOf(values(rows, "declared").toList()));
    }

    private static Stream<String> values(List<List<String>> rows, String key) {
        return rows.stream().filter(row -> row.get(1).equals(key)).map(row -> row.get(2));
    }

    @Override
    public TestResults test(List<BuiltModule> modules, Collection<String> classes, String mode)
            throws LaunchException, IOException, InterruptedException {
        Files.write(exchange.resolve("classes"), classes);
        return results(run("--continue", "-Dpostage.cost=" + mode, "postageUpgradeTest"));
    }

    @Override
    public TestResults unitTests(List<BuiltModule> modules, Collection<String> classes, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException {
        Files.write(exchange.resolve("classes"), classes);
        Files.write(
                exchange.resolve("agent"),
                agent.map(attached -> List.of(
                                attached.argument("{project}"),
                                SuiteAgent.STACK_SIZE,
                                String.join(" ", SuiteAgent.JIT_OPTIONS)))
                        .orElse(List.of()));
        return results(run("--continue", "-Dpostage.skip", "-Dpostage.cost=skip", "postageUpgradeCount"));
    }

    private TestResults results(ExternalTool.Result result) throws IOException {
        List<Outcome> outcomes = rows("outcomes").stream()
                .map(row -> new Outcome(
                        Path.of(row.get(0)), row.get(1), row.get(2), Status.valueOf(row.get(3)), row.get(4)))
                .toList();
        for (String file : List.of("classes", "agent", "outcomes")) {
            Files.deleteIfExists(exchange.resolve(file));
        }
        return new TestResults(outcomes, result.exitCode() == 0 ? Optional.empty() : Optional.of(errors(result)));
    }

    private List<List<String>> rows(String name) throws IOException {
        Path file = exchange.resolve(name);
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(line -> List.of(line.split("\t", -1)))
                        .toList()
                : List.of();
    }

    private ExternalTool.Result run(String... words) throws LaunchException, InterruptedException {
        List<String> command = new ArrayList<>(
                wrapper.map(BuildWrapper::command).orElse(List.of(BuildWrapper.WINDOWS ? "gradle.bat" : "gradle")));
        command.addAll(List.of(
                "--quiet",
                "--console=plain",
                // a daemon would outlive the checkout, and would not end on Ctrl-C
                "--no-daemon",
                // the script reads the project while tasks run; as properties, older versions accept these too
                "-Dorg.gradle.configuration-cache=false",
                "-Dorg.gradle.unsafe.configuration-cache=false",
                "-Dorg.gradle.unsafe.isolated-projects=false",
                "--warning-mode=none",
                "--init-script",
                exchange.resolve(SCRIPT).toString()));
        command.addAll(List.of(words));
        return new ExternalTool(
                        folder,
                        Map.of("POSTAGE_UPGRADE_EXCHANGE", exchange.toString()),
                        command.get(0) + " cannot be started. Put Gradle on the PATH, or add a working gradlew to the"
                                + " project")
                .run(command, cleanup);
    }

    private static String errors(ExternalTool.Result result) {
        String errors = result.text()
                .lines()
                .dropWhile(line -> !line.startsWith("* What went wrong"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("* "))
                .filter(line -> !line.isBlank())
                .limit(ERROR_LINES)
                .map(line -> line.strip().replaceFirst("^> ", ""))
                .collect(Collectors.joining(" "));
        return errors.isEmpty() ? result.summary() : errors;
    }
}
