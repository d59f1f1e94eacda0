package dev.postage.report.compare.extension;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.execution.MojoExecutionListener;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;

/** Tells Surefire, Failsafe and JaCoCo what to run, just before each of them starts. */
public final class TestConfigurer implements MojoExecutionListener {
    /** Maven creates it. */
    public TestConfigurer() {}

    @Override
    public void beforeMojoExecution(MojoExecutionEvent event) throws MojoExecutionException {
        MojoExecution execution = event.getExecution();
        MavenProject module = event.getProject();
        Parameters parameters = new Parameters(event.getMojo());
        try {
            new ModuleReporter(module).reportExecution(execution, parameters);
            if (execution.getArtifactId().matches("maven-(surefire|failsafe)-plugin")) {
                reportClassPath(module);
                configureTests(module, execution, parameters);
            } else if (execution.getArtifactId().equals("jacoco-maven-plugin")) {
                configureCoverage(module, execution, parameters);
            } else if (execution.getArtifactId().equals("maven-compiler-plugin") && Exchange.isSet("modules")) {
                // it stays in the build, because siblings only find the classes of a module that has passed this phase
                parameters.set(execution.getGoal().equals("compile") ? "skipMain" : "skip", true);
            } else if (execution.getGoal().equals("build-classpath")) {
                reportClassPath(module);
            }
        } catch (ReflectiveOperationException | DependencyResolutionRequiredException e) {
            throw new MojoExecutionException("Postage cannot configure this plugin: " + e, e);
        }
    }

    private static void reportClassPath(MavenProject module) throws DependencyResolutionRequiredException {
        module.getTestClasspathElements().forEach(entry -> Exchange.report(module, "classpath", entry));
    }

    /** JaCoCo's probes would be counted, and its checks would fail a run of a few tests. */
    private static void configureCoverage(MavenProject module, MojoExecution execution, Parameters parameters)
            throws ReflectiveOperationException {
        boolean attaches = execution.getGoal().startsWith("prepare-agent")
                && !parameters.get("skip").equals("true");
        if (attaches && Exchange.isSet("agent")) {
            Exchange.report(module, "jacoco", "");
            module.setContextValue(CountedJvm.JACOCO_VERSION, execution.getVersion());
        }
        parameters.set("skip", !attaches || Exchange.isSet("agent"));
    }

    private static void configureTests(MavenProject module, MojoExecution execution, Parameters parameters)
            throws ReflectiveOperationException {
        Path reports = Exchange.scratch(module, execution.getArtifactId() + " " + execution.getExecutionId());
        List<String> classes = classes(execution, reports);
        if (!Exchange.isSet("tests")
                || module.getContextValue(BuildPlanner.TESTED) == null
                || (Exchange.isSet("classes") && classes.isEmpty())) {
            parameters.set("skip", true);
            return;
        }
        if (!classes.isEmpty()
                && (parameters.get("test").isEmpty()
                        || Exchange.setting("tests").contains("cost"))) {
            parameters.set("test", String.join(",", classes));
        }
        // older versions of Surefire cannot exclude a method
        if (Exchange.isSet("excluded") && execution.getVersion().matches("2\\.(19|2\\d).*|[3-9]\\..*")) {
            parameters.set("test", parameters.get("test") + ",!" + String.join(",!", Exchange.setting("excluded")));
        }
        reportEveryTest(parameters, reports);
        Exchange.report(module, "reports", reports);
        if (Exchange.isSet("agent") && !execution.getGoal().equals("verify")) {
            new CountedJvm(module, parameters).attachAgent();
        }
    }

    /** A list of classes overrides the includes, so an execution only repeats those that it has run before. */
    private static List<String> classes(MojoExecution execution, Path reports) {
        List<String> classes = new ArrayList<>(Exchange.setting("classes"));
        if (Exchange.setting("tests").contains("ordinary")) {
            classes.retainAll(Exchange.lines(reports.resolve("classes")));
        } else if (!execution.getGoal().equals("test")) {
            classes.clear();
        }
        return classes;
    }

    private static void reportEveryTest(Parameters parameters, Path reports) throws ReflectiveOperationException {
        parameters.set("testFailureIgnore", true);
        parameters.set("skipAfterFailureCount", 0);
        parameters.set("failIfNoTests", false);
        parameters.set("failIfNoSpecifiedTests", false);
        parameters.set("reportsDirectory", reports.toFile());
        parameters.set("disableXmlReport", false);
        // both would change the names of tests
        parameters.set("statelessTestsetReporter", null);
        parameters.set("reportNameSuffix", null);
    }

    @Override
    public void afterMojoExecutionSuccess(MojoExecutionEvent event) {}

    @Override
    public void afterExecutionFailure(MojoExecutionEvent event) {}
}
