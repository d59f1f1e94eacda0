package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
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
        if (Exchange.isSet("in-place")) {
            InPlaceListener.before(event);
            return;
        }
        MojoExecution execution = event.getExecution();
        MavenProject module = event.getProject();
        Parameters parameters = new Parameters(event.getMojo());
        Exchange.report(module.getBasedir(), "running", execution.getArtifactId() + ":" + execution.getGoal());
        try {

            ModuleReporter reporter = new ModuleReporter(module);
            reporter.reportExecution(execution, parameters);
            // the tests may expect their data in a certain place
            if (!Phases.of(execution).endsWith("test-resources")) {
                reporter.keepOutputInCheckout(parameters);
            }
            if (runsTests(execution)) {
                reportClassPath(module);
                configureTests(event, parameters);
            } else if (execution.getArtifactId().equals("jacoco-maven-plugin")) {
                configureCoverage(module, execution, parameters);
            } else if (RepeatedSteps.compiles(execution)
                    && (Exchange.isSet("modules") || Exchange.isSet("precompiled"))) {
                skipCompiler(execution, parameters);
            } else if (execution.getGoal().equals("build-classpath")) {
                reportClassPath(module);
            }
        } catch (ReflectiveOperationException | IOException | DependencyResolutionRequiredException e) {
            throw new MojoExecutionException("Postage cannot configure this plugin: " + e, e);
        }
    }

    /** It stays in the build, because siblings only find the classes of a module that has passed its phase. */
    static void skipCompiler(MojoExecution execution, Parameters parameters) throws ReflectiveOperationException {
        parameters.set(execution.getGoal().equals("compile") ? "skipMain" : "skip", true);
    }

    static void reportClassPath(MavenProject module) throws DependencyResolutionRequiredException {
        module.getTestClasspathElements().forEach(entry -> Exchange.report(module.getBasedir(), "classpath", entry));
    }

    /** JaCoCo's probes would be counted, and its checks would fail a run of a few tests. */
    private static void configureCoverage(MavenProject module, MojoExecution execution, Parameters parameters)
            throws ReflectiveOperationException {
        boolean attaches = execution.getGoal().startsWith("prepare-agent")
                && !parameters.get("skip").equals("true");
        boolean counted = Exchange.isSet("agent") && !Exchange.isSet("trial");
        if (attaches && counted) {
            Exchange.report(module.getBasedir(), "jacoco", "");
            module.setContextValue(CountedJvm.JACOCO_VERSION, execution.getVersion());
        }
        parameters.set("skip", !attaches || counted);
    }

    private static void configureTests(MojoExecutionEvent event, Parameters parameters)
            throws ReflectiveOperationException, IOException {
        MavenProject module = event.getProject();
        MojoExecution execution = event.getExecution();
        Path reports =
                Exchange.scratch(module.getBasedir(), execution.getArtifactId() + " " + execution.getExecutionId());

        if (!Exchange.isSet("tests")
                || module.getContextValue(BuildPlanner.TESTED) == null
                || (Exchange.setting("tests").contains("cost")
                        && !execution.getGoal().equals("test"))) {
            parameters.set("skip", true);
            return;
        }
        narrow(module, new TestNarrower(parameters));
        if (Exchange.isSet("shard")) {
            new ShardClasses(module).applyTo(parameters);
        }
        // with or without the agent, a test must meet the state that the same tests have left
        if (Exchange.setting("tests").contains("ordinary")
                && parameters.get("runOrder").matches("(?i)random|hourly")) {
            parameters.set("runOrder", "alphabetical");
        }
        reportEveryTest(parameters, reports);
        reportTestClasses(module, parameters);
        Exchange.report(module.getBasedir(), "reports", reports);
        Exchange.report(module.getBasedir(), "testing", System.currentTimeMillis());
        if (Exchange.isSet("agent") && !execution.getGoal().equals("verify")) {
            new CountedJvm(module, parameters).attachAgent(event.getSession().getAllProjects());
        }
    }

    private static void narrow(MavenProject module, TestNarrower narrower) throws ReflectiveOperationException {
        if (Exchange.isSet("classes")) {
            narrower.keepClasses(Exchange.setting("classes"));
        }
        // with TestNG, a filter on methods overrides the project's suite files and groups
        if (Exchange.isSet("excluded") && !module.getArtifactMap().containsKey("org.testng:testng")) {
            narrower.skipMethods(Exchange.setting("excluded"));
        }
    }

    /** Surefire logs each class as it starts. The field of its logger has had two names. */
    private static void reportTestClasses(MavenProject module, Parameters parameters)
            throws ReflectiveOperationException {
        Parameters console = new Parameters(parameters.call("getConsoleLogger").orElseGet(Object::new));
        for (String logger : Arrays.asList("logger", "plexusLogger")) {
            console.overhear(logger, coloured -> {
                String line = coloured.replaceAll("\\e\\[[\\d;]*m", "");
                if (line.matches("Running [\\w.$]+")) {
                    Exchange.report(module.getBasedir(), "running", line.replaceFirst(".*[ .]", ""));
                }
            });
        }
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
    public void afterMojoExecutionSuccess(MojoExecutionEvent event) {
        if (Exchange.isSet("in-place")) {
            ModuleProgress.of(event.getProject()).finish(event.getExecution());
        }
        after(event);
    }

    @Override
    public void afterExecutionFailure(MojoExecutionEvent event) {
        after(event);
    }

    private static void after(MojoExecutionEvent event) {
        if (Exchange.isSet("in-place")) {
            InPlaceListener.after(event.getProject());
        } else if (runsTests(event.getExecution())) {
            Exchange.report(event.getProject().getBasedir(), "tested", System.currentTimeMillis());
        }
    }

    static boolean runsTests(MojoExecution execution) {
        return execution.getArtifactId().matches("maven-(surefire|failsafe)-plugin");
    }
}
