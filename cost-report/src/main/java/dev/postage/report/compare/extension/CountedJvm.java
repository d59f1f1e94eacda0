package dev.postage.report.compare.extension;

import static dev.postage.report.compare.extension.shared.CountingArguments.OLDEST_JAVA;

import dev.postage.report.compare.extension.shared.CountingArguments;
import dev.postage.report.compare.extension.shared.Exchange;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;

/** The JVM in which one execution of Surefire or Failsafe runs its tests with the agent. */
final class CountedJvm {
    /** The version of the JaCoCo agent that a module's tests do without. */
    static final String JACOCO_VERSION = "postage.jacoco";

    private static final String MAVENS_JAVA =
            Paths.get(System.getProperty("java.home"), "bin", "java").toString();
    private static final Pattern OTHER_AGENT = Pattern.compile("-javaagent:(?!\\S*jacoco)");
    private static final Pattern VERSION = Pattern.compile("version \"(?:1\\.)?(\\d+)");

    /** The counts are written at exit, and Surefire kills a JVM that takes 30 seconds to end. */
    private static final int EXIT_TIMEOUT_SECONDS = 300;

    /** The timeouts of single tests are extended by the same factor. */
    private static final int TIMEOUT_FACTOR = 30;

    private final MavenProject module;
    private final Parameters parameters;

    CountedJvm(MavenProject module, Parameters parameters) {
        this.module = module;
        this.parameters = parameters;
    }

    /** Why the agent cannot count this JVM as it is; continues "because". */
    Optional<String> obstacle() throws ReflectiveOperationException {
        if (!forks()) {
            return Optional.of("the tests run in Maven's own JVM");
        }
        int version = versionOf(configuredJava());
        return version < OLDEST_JAVA ? Optional.of("the tests run on Java " + version) : Optional.empty();
    }

    /** Removes any {@link #obstacle}, allows for the agent's slowdown, and adds the agent. */
    void attachAgent(List<MavenProject> project) throws ReflectiveOperationException {
        fork();
        addAgent(project);
    }

    /** @param project all its modules */
    void addAgent(List<MavenProject> project) throws ReflectiveOperationException {
        parameters.set("forkedProcessExitTimeoutInSeconds", EXIT_TIMEOUT_SECONDS);
        List<String> defaults = new ArrayList<>(Exchange.setting("default-options"));
        defaults.addAll(chooseJava());
        defaults.addAll(CountingArguments.inPlaceOfJacoco(module.getContextValue(JACOCO_VERSION)));
        String agent = CountingArguments.agentFor(module.getBasedir()) + scaffolding(project);
        // before JaCoCo, the agent takes less time. Behind any other, it counts what that adds
        boolean first =
                Exchange.isSet("in-place") && !OTHER_AGENT.matcher(options()).find();
        String own = parameters.get("argLine");
        defaults.addAll(first ? Arrays.asList('"' + agent + '"', own) : Arrays.asList(own, '"' + agent + '"'));
        parameters.set("argLine", String.join(" ", defaults));
    }

    /** The project's options, followed by the properties that Surefire is going to insert into them. */
    String options() throws ReflectiveOperationException {
        String own = parameters.get("argLine");
        return module.getProperties().stringPropertyNames().stream()
                .filter(name -> own.contains("@{" + name + "}"))
                .map(module.getProperties()::getProperty)
                .collect(Collectors.joining(" ", own + " ", ""));
    }

    /** before JaCoCo, the agent takes less time. After any other agent, it also counts the code that this one adds */
    private String scaffolding(List<MavenProject> project) {
        if (!CountingArguments.hasClasses(new File(module.getBuild().getOutputDirectory()))) {
            return "";
        }
        Map<String, MavenProject> supporting = new HashMap<>();
        project.stream()
                .filter(each -> !Exchange.lists("main-code", each.getBasedir()))
                .forEach(each -> supporting.put(each.getGroupId() + ":" + each.getArtifactId(), each));
        project.stream()
                .flatMap(each -> each.getDependencies().stream())
                .filter(dependency -> !"test".equals(dependency.getScope()))
                .forEach(dependency -> supporting.remove(dependency.getGroupId() + ":" + dependency.getArtifactId()));
        StringBuilder options = new StringBuilder();
        for (Artifact artifact : module.getArtifacts()) {
            MavenProject sibling = supporting.get(artifact.getGroupId() + ":" + artifact.getArtifactId());
            if (sibling != null && artifact.getFile() != null) {
                Exchange.report(sibling.getBasedir(), "scaffolding", "");
                options.append(CountingArguments.scaffolding(artifact.getFile()));
            }
        }
        return options.toString();
    }

    private boolean forks() throws ReflectiveOperationException {
        return !parameters.get("forkCount").equals("0")
                && !parameters.get("forkMode").matches("never|none");
    }

    private void fork() throws ReflectiveOperationException {
        if (!forks()) {
            parameters.set("forkCount", "1");
            parameters.set("forkMode", "once");
            Exchange.report(module.getBasedir(), "forked", "");
        }
        String timeout = parameters.get("forkedProcessTimeoutInSeconds");
        if (Exchange.isSet("mixed")) {
            parameters.set("forkedProcessTimeoutInSeconds", Integer.parseInt(Exchange.value("mixed")));
        } else if (timeout.matches("\\d{1,6}") && !Exchange.isSet("trial")) {
            parameters.set("forkedProcessTimeoutInSeconds", Integer.parseInt(timeout) * TIMEOUT_FACTOR);
        }
    }

    /** Replaces a JDK that is older than the agent or the other side needs, and returns the options that make up for that. */
    private List<String> chooseJava() throws ReflectiveOperationException {
        Optional<String> java = configuredJava();
        int own = versionOf(java);
        int version = own;
        if (own < OLDEST_JAVA && !Exchange.isSet("in-place")) {
            Exchange.report(module.getBasedir(), "old-java", own);
            java = Optional.of(Exchange.value("java"));
            version = versionOf(java);
        }
        Optional<String[]> newest = Exchange.row("newest-java", module.getBasedir());
        if (newest.isPresent() && version < Integer.parseInt(newest.get()[0])) {
            version = Integer.parseInt(newest.get()[0]);
            java = Optional.of(newest.get()[1]);
            Exchange.report(module.getBasedir(), "newer-java", version);
        }
        if (version != own) {
            parameters.set("jvm", java.get());
        }
        Exchange.report(module.getBasedir(), "java", version, java.orElse(MAVENS_JAVA));
        return own < OLDEST_JAVA ? Exchange.setting("old-java-options") : new ArrayList<>();
    }

    /** Empty for Maven's own. */
    private Optional<String> configuredJava() throws ReflectiveOperationException {
        return parameters.get("jvm").isEmpty()
                ? parameters.call("getToolchain").map(toolchain -> ((Toolchain) toolchain).findTool("java"))
                : Optional.of(parameters.get("jvm"));
    }

    private static int versionOf(Optional<String> java) {
        Matcher version = VERSION.matcher(
                java.map(CountedJvm::printedVersion).orElse("version \"" + System.getProperty("java.version")));
        return version.find() ? Integer.parseInt(version.group(1)) : OLDEST_JAVA;
    }

    /**
     * Asks a {@code java} executable for its version, since not every JDK has a {@code release} file. Empty if it
     * cannot be started, which Surefire then reports.
     */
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
