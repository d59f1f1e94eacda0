package dev.postage.report.compare.extension;

import java.io.IOException;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MojoExecutionEvent;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;

/** Follows the plugins of the user's own build. A fault of Postage must not fail it, and only costs the counts. */
final class InPlaceListener {
    private InPlaceListener() {}

    /** @throws MojoExecutionException if the goal has effects outside the machine */
    static void before(MojoExecutionEvent event) throws MojoExecutionException {
        Parameters parameters = new Parameters(event.getMojo());
        try {
            refuseOutsideEffects(event, parameters);
            new ModuleReporter(event.getProject()).reportExecution(event.getExecution(), parameters);
            if (TestConfigurer.runsTests(event.getExecution())) {
                TestConfigurer.reportClassPath(event.getProject());
                new InPlaceTests(event, parameters).begin(event);
            } else if (event.getExecution().getArtifactId().equals("maven-jar-plugin") && Exchange.isSet("counted")) {
                // a plugin that edits the jar, such as Shade, must not get the one that it edited in the first run
                parameters.set("forceCreation", true);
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

    /** Around the integration tests, such a goal only fills a local server. */
    static void refuseOutsideEffects(MojoExecutionEvent event, Parameters parameters)
            throws ReflectiveOperationException, MojoExecutionException {
        MojoExecution execution = event.getExecution();
        String goal = execution.getArtifactId().replaceAll("^maven-|(-maven)?-plugin$", "") + ":" + execution.getGoal();
        if (Exchange.setting("refused").stream().anyMatch(goal::matches)
                && !parameters.get("skip").equals("true")
                && !String.valueOf(execution.getLifecyclePhase()).endsWith("integration-test")) {
            Exchange.report(event.getProject(), "refused", goal);
            throw new MojoExecutionException("Postage does not run " + goal);
        }
    }

    private static void giveUp(MavenProject module, Exception cause) {
        Exchange.report(module, "uncounted", "Postage cannot configure a plugin: " + cause);
    }
}
