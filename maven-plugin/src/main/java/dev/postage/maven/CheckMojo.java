package dev.postage.maven;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Measures the scenarios of {@code postage.yaml} and fails the build when a message costs more than it may. Tests with
 * {@code @MessageCost} have been measured when they ran; one page shows the costs of all modules.
 */
@Mojo(
        name = "check",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
public final class CheckMojo extends PostageMojo {
    /** Made by Maven. */
    public CheckMojo() {}

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        if (skips()) {
            return;
        }
        if (!hasScenarios() && hasBaseline()) {
            getLog().warn("Baseline " + baseline()
                    + " is not checked, because this module has no postage.yaml. Tests with"
                    + " @MessageCost use their own baselines in src/test/postage");
        }
        int exitCode = hasScenarios() ? measured() : 0;
        Map<String, Path> results = allResults();
        if (results.isEmpty() && hasScenarios()) {
            require(exitCode, "see above");
            return;
        }
        if (results.isEmpty()) {
            getLog().info("Nothing to measure: neither a postage.yaml nor tests with @MessageCost found");
            return;
        }
        Path page = report(results);
        require(exitCode, "see above, and " + page);
    }

    private int measured() throws MojoExecutionException {
        List<String> words = onScenarios("bench-code");
        words.addAll(List.of("--json", results().resolve("scenarios.json").toString()));
        if (hasBaseline()) {
            words.addAll(List.of("--baseline", baseline()));
        } else {
            getLog().warn("No baseline found, so growth is not checked. Save one with mvn postage:save-baseline");
        }
        return run(words);
    }

    /** One page for the whole build, made anew by each module, so that it is there when a later one fails. */
    private Path report(Map<String, Path> results) throws MojoExecutionException {
        Path page = shared().resolve("report.html");
        List<String> words = new ArrayList<>(List.of("merge", "--quiet", "-o", page.toString()));
        results.forEach((label, file) -> words.add(label + "=" + file));
        if (run(words) == WRONG_USAGE) {
            throw new MojoExecutionException("the page with the results of all modules could not be made, see above");
        }
        getLog().info("Wrote " + page);
        return page;
    }
}
