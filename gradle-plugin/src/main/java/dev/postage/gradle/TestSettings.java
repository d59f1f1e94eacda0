package dev.postage.gradle;

import dev.postage.plugin.BuildServer;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.gradle.api.file.Directory;
import org.gradle.api.file.FileCollection;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.Optional;
import org.gradle.api.tasks.OutputDirectory;
import org.gradle.api.tasks.PathSensitive;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.testing.Test;
import org.gradle.process.CommandLineArgumentProvider;

/** What {@code @MessageCost} reads and writes, declared as inputs and outputs of a test task and passed to its JVM. */
final class TestSettings implements CommandLineArgumentProvider {
    private static final String MODE = "postage.cost";
    private static final String RESULTS = "postage.results";

    private final Test test;
    private final Provider<String> mode;
    private final Provider<Directory> results;
    private final FileCollection baselines;

    TestSettings(Test test, Provider<String> mode, Provider<Directory> results) {
        this.test = test;
        this.mode = mode;
        this.results = results;
        // postage-junit uses the second folder in projects without src/test
        this.baselines = baselinesIn(test, "src/test/postage").plus(baselinesIn(test, "postage"));
    }

    private static FileCollection baselinesIn(Test test, String folder) {
        Callable<File> location = () -> new File(test.getWorkingDir(), folder);
        return test.getProject().fileTree(location, tree -> tree.include("*.txt"));
    }

    @Input
    @Optional
    public Provider<String> getMode() {
        return mode;
    }

    @InputFiles
    @PathSensitive(PathSensitivity.RELATIVE)
    public FileCollection getBaselines() {
        return baselines;
    }

    /** A test without a baseline records one on a developer's machine, but fails on a build server. */
    @Input
    public boolean isBuildServer() {
        Map<String, String> environment = new HashMap<>();
        test.getEnvironment().forEach((name, value) -> environment.put(name, String.valueOf(value)));
        return BuildServer.variable(environment).isPresent();
    }

    /** Gradle only tracks the JDK's feature release, but an update changes the JDK's share of the cost. */
    @Input
    @Optional
    public Provider<String> getJavaRuntimeVersion() {
        return test.getJavaLauncher().map(launcher -> launcher.getMetadata().getJavaRuntimeVersion());
    }

    @OutputDirectory
    public Provider<Directory> getResults() {
        return results;
    }

    /** Whether the tests were asked to write baselines, which they can only do if they run. */
    boolean writesBaselines() {
        String effective =
                mode.getOrElse(String.valueOf(test.getSystemProperties().get(MODE)));
        return List.of("save-baseline", "record").contains(effective);
    }

    @Override
    public Iterable<String> asArguments() {
        List<String> arguments = new ArrayList<>();
        if (mode.isPresent()) {
            arguments.add("-D" + MODE + "=" + mode.get());
        }
        if (!test.getSystemProperties().containsKey(RESULTS)) {
            arguments.add("-D" + RESULTS + "=" + results.get().getAsFile());
        }
        return arguments;
    }
}
