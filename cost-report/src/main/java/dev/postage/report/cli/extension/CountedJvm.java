package dev.postage.report.cli.extension;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;

/** The JVM in which one execution of Surefire or Failsafe runs its tests with the agent. */
final class CountedJvm {
    /** The version of the JaCoCo agent that a module's tests do without. */
    static final String JACOCO_VERSION = "postage.jacoco";

    private static final int OLDEST_JAVA = 17;
    private static final Pattern VERSION = Pattern.compile("version \"(?:1\\.)?(\\d+)");

    /** The counts are written at exit, and Surefire kills a JVM that takes 30 seconds to end. */
    private static final int EXIT_TIMEOUT_SECONDS = 300;

    /** As for the timeouts of single tests. */
    private static final int TIMEOUT_FACTOR = 30;

    private final MavenProject module;
    private final Parameters parameters;

    CountedJvm(MavenProject module, Parameters parameters) {
        this.module = module;
        this.parameters = parameters;
    }

    void attachAgent() throws ReflectiveOperationException {
        fork();
        Path counts = Exchange.scratch(module, "counts");
        Exchange.report(module, "counts", counts);
        List<String> defaults = new ArrayList<>(Exchange.setting("default-options"));
        defaults.addAll(chooseJava());
        if (String.valueOf(module.getContextValue(JACOCO_VERSION))
                .matches(Exchange.setting("old-jacoco").get(0))) {
            defaults.addAll(Exchange.setting("old-jacoco-options"));
        }
        String agent = Exchange.setting("agent")
                .get(0)
                .replace("{counts}", counts.toString().replace(",", ",,"));
        parameters.set("argLine", String.join(" ", defaults) + " " + parameters.get("argLine") + " \"" + agent + '"');
        if (parameters.get("runOrder").matches("(?i)random|hourly")) {
            parameters.set("runOrder", "alphabetical");
        }
    }

    private void fork() throws ReflectiveOperationException {
        if (parameters.get("forkCount").equals("0")
                || parameters.get("forkMode").matches("never|none")) {
            parameters.set("forkCount", "1");
            parameters.set("forkMode", "once");
            Exchange.report(module, "forked", "");
        }
        parameters.set("forkedProcessExitTimeoutInSeconds", EXIT_TIMEOUT_SECONDS);
        String timeout = parameters.get("forkedProcessTimeoutInSeconds");
        if (timeout.matches("\\d{1,6}")) {
            parameters.set("forkedProcessTimeoutInSeconds", Integer.parseInt(timeout) * TIMEOUT_FACTOR);
        }
    }

    /** Replaces a JDK that is too old for the agent, and returns the options that make up for that. */
    private List<String> chooseJava() throws ReflectiveOperationException {
        int version = javaVersion();
        if (version >= OLDEST_JAVA) {
            return new ArrayList<>();
        }
        Exchange.report(module, "old-java", version);
        parameters.set("jvm", Exchange.setting("java").get(0));
        return Exchange.setting("old-java-options");
    }

    private int javaVersion() throws ReflectiveOperationException {
        Optional<String> java = parameters.get("jvm").isEmpty()
                ? parameters.call("getToolchain").map(toolchain -> ((Toolchain) toolchain).findTool("java"))
                : Optional.of(parameters.get("jvm"));
        Matcher version = VERSION.matcher(
                java.map(CountedJvm::printedVersion).orElse("version \"" + System.getProperty("java.version")));
        return version.find() ? Integer.parseInt(version.group(1)) : OLDEST_JAVA;
    }

    /** Not every JDK has a {@code release} file. Empty if it cannot be started, which Surefire goes on to report. */
    private static String printedVersion(String java) {
        try (BufferedReader output = new BufferedReader(new InputStreamReader(
                new ProcessBuilder(java, "-version")
                        .redirectErrorStream(true)
                        .start()
                        .getInputStream(),
                StandardCharsets.UTF_8))) {
            return output.lines().collect(Collectors.joining("\n"));
        } catch (IOException e) {
            return "";
        }
    }
}
