package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.compare.tools.BuildWrapper;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Gradle with Postage's init script, so the project need not apply any plugin. */
record GradleTool(Path folder, Cleanup cleanup) implements BuildTool {
    private static final String SCRIPT = "postage.init.gradle";
    private static final String WRAPPER = BuildWrapper.WINDOWS ? "gradlew.bat" : "gradlew";
    private static final int ERROR_LINES = 4;

    /**
     * Unlike {@code org.gradle.jvmargs}, this replaces none of the project's options. The extension restores it for
     * tests.
     */
    private static final String OPTIONS = "JAVA_TOOL_OPTIONS";

    static boolean isRoot(Path folder) {
        return Stream.of("settings.gradle", "settings.gradle.kts")
                .map(folder::resolve)
                .anyMatch(Files::exists);
    }

    @Override
    public ExternalTool.Output run(List<String> arguments, BuildExchange exchange)
            throws LaunchException, IOException, InterruptedException {
        exchange.set("tool-options", Stream.ofNullable(System.getenv(OPTIONS)).toList());
        List<String> command = new ArrayList<>(command());
        // properties suit every Gradle version, and don't clash with the user's options
        command.addAll(List.of("--continue", "-Dorg.gradle.console=plain", "-Dorg.gradle.warning.mode=none"));
        List<String> own = new ArrayList<>(arguments);
        // the script's own warnings must not fail the build
        Counterparts.remove(Pattern.compile("--warning-mode(=.*)?"), own);
        // Gradle refuses an option such as --tests unless a task comes first
        command.addAll(withPostage(
                Stream.concat(Stream.of("postageDescribe"), own.stream()).toList(), exchange));
        return new ExternalTool(
                        folder,
                        BuildTool.variables(exchange, OPTIONS),
                        command.getFirst()
                                + " cannot be started. Put Gradle on the PATH, or add a working gradlew to the project")
                .run(command, cleanup);
    }

    @Override
    public List<String> command() {
        return BuildWrapper.find(folder, WRAPPER)
                .map(BuildWrapper::command)
                .orElse(List.of(BuildWrapper.WINDOWS ? "gradle.bat" : "gradle"));
    }

    @Override
    public List<String> withPostage(List<String> arguments, BuildExchange exchange) throws IOException {
        Path script = exchange.folder().resolve(SCRIPT);
        new ExtensionFiles(exchange).copy(SCRIPT, script);
        List<String> own = List.of(
                // a daemon would outlive the checkout, and would not end on Ctrl-C
                "--no-daemon",
                // the extension reads the project while tasks run
                "-Dorg.gradle.configuration-cache=false",
                "-Dorg.gradle.unsafe.configuration-cache=false",
                "-Dorg.gradle.isolated-projects=false",
                "-Dorg.gradle.unsafe.isolated-projects=false",
                "-Dorg.gradle.configureondemand=false",
                "--init-script",
                script.toString());
        List<String> words = new ArrayList<>(arguments);
        words.removeIf(
                word -> word.matches("--((no-)?daemon|configuration-cache|isolated-projects|configure-on-demand)"));
        // the last value of a property wins, however it is spelt, but only options of tasks may follow a '--'
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), own);
        return words;
    }

    @Override
    public List<Outcome> outcomes(Facts facts, Predicate<Path> finished) {
        Stream<Outcome> reported = facts.withKey("outcome")
                .map(row -> new Outcome(
                        row.module(),
                        row.value(),
                        row.values().get(1),
                        Status.valueOf(row.values().get(2)),
                        String.join("\n", row.values().subList(3, row.values().size()))));
        return Stream.concat(reported, HungJvms.outcomes(facts).stream()).toList();
    }

    @Override
    public String errors(String output) {
        return output.lines()
                .dropWhile(line -> !line.startsWith("* What went wrong"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("* "))
                .filter(line -> !line.isBlank())
                .limit(ERROR_LINES)
                .map(line -> line.strip().replaceFirst("^> ", ""))
                .collect(Collectors.joining(" "));
    }
}
