package dev.postage.report.cli.extension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;

/** The JVM in which one execution of Surefire or Failsafe runs its tests with the agent. */
final class CountedJvm {
    /** The version of the JaCoCo agent that a module's tests do without. */
    static final String JACOCO_VERSION = "postage.jacoco";

    private static final int OLDEST_JAVA = 17;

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

    void attachAgent() throws ReflectiveOperationException, IOException {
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
    private List<String> chooseJava() throws ReflectiveOperationException, IOException {
        Path java = Paths.get(configuredJava());
        int version = Files.exists(java) ? version(java.toRealPath().resolveSibling("..")) : OLDEST_JAVA;
        if (version >= OLDEST_JAVA) {
            return new ArrayList<>();
        }
        Exchange.report(module, "old-java", version);
        parameters.set("jvm", Exchange.setting("java").get(0));
        return Exchange.setting("old-java-options");
    }

    private String configuredJava() throws ReflectiveOperationException {
        if (!parameters.get("jvm").isEmpty()) {
            return parameters.get("jvm");
        }
        String executable =
                Paths.get(Exchange.setting("java").get(0)).getFileName().toString();
        return parameters
                .call("getToolchain")
                .map(toolchain -> ((Toolchain) toolchain).findTool("java"))
                .orElse(Paths.get(System.getProperty("java.home"), "bin", executable)
                        .toString());
    }

    /** Java 8 often has no {@code release} file. Anything else without one may be a script, and is left alone. */
    private static int version(Path home) {
        return Exchange.lines(home.resolve("release")).stream()
                .filter(line -> line.matches("JAVA_VERSION=\"\\d.*"))
                .map(line -> Integer.valueOf(line.replaceFirst("\\D*(?:1\\.)?(\\d+).*", "$1")))
                .findFirst()
                .orElse(
                        Files.exists(home.resolve("lib/rt.jar")) || Files.exists(home.resolve("jre/lib/rt.jar"))
                                ? 8
                                : OLDEST_JAVA);
    }
}
