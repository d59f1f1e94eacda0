package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.IOException;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;

/** Follows the plugins of the user's own build. A fault of Postage must not fail it, and only costs the counts. */
final class InPlaceListener {
    private InPlaceListener() {}

    static void before(MojoExecutionEvent event) throws MojoExecutionException {
        Parameters parameters = new Parameters(event.getMojo());
        String step = NeededSteps.nameOf(event.getExecution());
        try {
            ModuleProgress.of(event.getProject()).begin(event.getExecution(), parameters);
            new ModuleReporter(event.getProject()).reportExecution(event.getExecution(), parameters);
            if (TestConfigurer.runsTests(event.getExecution())) {
                TestConfigurer.reportClassPath(event.getProject());
                new InPlaceTests(event, parameters).begin(event);
            } else if (step.equals("jacoco:instrument")
                    && !parameters.get("skip").equals("true")) {
                // the probes are in the class files, where the agent cannot distinguish them from the user's code
                Exchange.report(event.getProject().getBasedir(), "uncounted", "JaCoCo instruments the classes offline");
            }
        } catch (ReflectiveOperationException
                | IOException
                | DependencyResolutionRequiredException
                | RuntimeException e) {
            giveUp(event.getProject(), e);
        }
    }

    /** Call this at the end of the build too, because Maven tells no listener that a plugin has reported a failure. */
    static void after(MavenProject module) {
        try {
            InPlaceTests.end(module);
        } catch (ReflectiveOperationException | IOException | RuntimeException e) {
            giveUp(module, e);
        }
    }

    private static void giveUp(MavenProject module, Exception cause) {
        Exchange.report(module.getBasedir(), "uncounted", "Postage cannot configure a plugin: " + cause);
    }
}
