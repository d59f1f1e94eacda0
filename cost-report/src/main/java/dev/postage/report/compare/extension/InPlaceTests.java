package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.CountingArguments;
import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.project.MavenProject;

/** One execution of Surefire or Failsafe in the user's own build, which gets the agent and is otherwise left alone. */
final class InPlaceTests {
    /** Holds the execution that is running in a module. */
    private static final String RUNNING = "postage.execution";

    /** Surefire replaces it in the folder of each JVM's reports. */
    private static final Pattern FORK_NUMBER = Pattern.compile("\\$\\{surefire\\.(fork|thread)Number}");
    /** The modules of a parallel build draw their numbers from one range, which no parameter gives. */
    private static final int MAX_FORKS = 1024;

    private final MavenProject module;
    private final Parameters parameters;
    private final String name;
    private final Map<Path, FileTime> earlierReports = new HashMap<>();

    InPlaceTests(MojoExecutionEvent event, Parameters parameters) {
        this.module = event.getProject();
        this.parameters = parameters;
        this.name = event.getExecution().getArtifactId() + " "
                + event.getExecution().getExecutionId();
    }

    void begin(MojoExecutionEvent event) throws ReflectiveOperationException, IOException {
        if (Exchange.isSet("shard")) {
            new ShardClasses(module).applyTo(parameters);
            parameters.set("failIfNoTests", false);
            parameters.set("failIfNoSpecifiedTests", false);
        }
        if (module.getContextValue(BuildPlanner.TESTED) == null
                || event.getExecution().getGoal().equals("verify")) {
            return;
        }
        CountedJvm jvm = new CountedJvm(module, parameters);
        Optional<String> obstacle = hasTests() ? obstacle(jvm) : Optional.empty();
        if (obstacle.isPresent()) {
            Exchange.report(module.getBasedir(), "uncounted", obstacle.get());
            return;
        }
        if (parameters.get("failOnFlakeCount").matches("[1-9]\\d*")) {
            Exchange.report(module.getBasedir(), "retries-fail", "");
        }
        earlierReports.putAll(reports());
        module.setContextValue(RUNNING, this);
        if (CountingArguments.areWanted(module.getBasedir(), name)) {
            Exchange.report(module.getBasedir(), "counting", name);
            jvm.addAgent(event.getSession().getAllProjects());
        }
    }

    private boolean hasTests() throws ReflectiveOperationException {
        return !parameters.get("skip").equals("true")
                && !parameters.get("skipTests").equals("true")
                && (new File(parameters.get("testClassesDirectory")).isDirectory()
                        || parameters.value("dependenciesToScan").isPresent());
    }

    /** What a copy of the build would change in order to count these tests. */
    private Optional<String> obstacle(CountedJvm jvm) throws ReflectiveOperationException {
        Parameters reporter =
                new Parameters(parameters.value("statelessTestsetReporter").orElseGet(Object::new));
        boolean renamed = !parameters.get("reportNameSuffix").isEmpty();
        for (String option : new String[] {"disable", "usePhrasedTestCaseClassName", "usePhrasedTestCaseMethodName"}) {
            renamed |= reporter.get(option).equals("true");
        }
        if (renamed || parameters.get("disableXmlReport").equals("true")) {
            return Optional.of("the XML reports lack the names of the test methods");
        }
        Optional<String> tool = Stream.concat(module.getArtifactMap().keySet().stream(), Stream.of(jvm.options()))
                .map(InPlaceTests::disturbingTool)
                .filter(found -> !found.isEmpty())
                .findFirst();
        return tool.isPresent() ? Optional.of("the tests use " + tool.get()) : jvm.obstacle();
    }

    /**
     * The name of a tool that would disturb counting; empty if there is none. The probes of Jazzer and Kover would be
     * counted, and Postage's own tests and agent would be counted twice.
     */
    private static String disturbingTool(String libraryOrOptions) {
        if (libraryOrOptions.startsWith("com.code-intelligence:jazzer")) {
            return "Jazzer";
        }
        if (libraryOrOptions.matches("(?s).*-javaagent:.*(kover-jvm|intellij-coverage)-agent.*")) {
            return "Kover";
        }
        return libraryOrOptions.matches("(?s)dev\\.postage:postage-junit|.*-javaagent:[^=]*postage[^=/\\\\]*\\.jar.*")
                ? "Postage's plugin or cost tests"
                : "";
    }

    /** Hands Postage a copy of the reports that the module's execution has written. The folder may have older ones. */
    static void end(MavenProject module) throws ReflectiveOperationException, IOException {
        InPlaceTests running = (InPlaceTests) module.getContextValue(RUNNING);
        if (running == null) {
            return;
        }
        module.setContextValue(RUNNING, null);
        Path copies = Files.createDirectories(Exchange.scratch(module.getBasedir(), running.name));
        for (Map.Entry<Path, FileTime> report : running.reports().entrySet()) {
            if (!report.getValue().equals(running.earlierReports.get(report.getKey()))) {
                Path file = report.getKey();
                Files.copy(file, copies.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Exchange.report(module.getBasedir(), "reports", copies);
    }

    private Map<Path, FileTime> reports() throws ReflectiveOperationException, IOException {
        Map<Path, FileTime> reports = new HashMap<>();
        String pattern = parameters.get("reportsDirectory");
        int forks = FORK_NUMBER.matcher(pattern).find() ? MAX_FORKS : 1;
        for (int fork = 1; fork <= forks; fork++) {
            File folder = new File(FORK_NUMBER.matcher(pattern).replaceAll(String.valueOf(fork)));
            File[] files = folder.listFiles((parent, file) -> file.matches("TEST-.*\\.xml"));
            for (File file : files == null ? new File[0] : files) {
                reports.put(file.toPath(), Files.getLastModifiedTime(file.toPath()));
            }
        }
        return reports;
    }
}
