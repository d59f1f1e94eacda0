package dev.postage.maven;

import dev.postage.plugin.BuildReport;
import dev.postage.plugin.PostageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.maven.project.MavenProject;

/** The one page with the results that all modules have written during this build. */
record ReactorReport(PostageMojo goal) {
    /**
     * Adds the goal's results to the job summary, and rewrites the page, so that it exists even if a later module fails.
     *
     * @param ofThisGoal selects among the module's result files
     * @return the page; empty if no module has a result
     */
    Optional<Path> update(Predicate<Path> ofThisGoal) throws PostageException {
        report(List.of(goal.project()), ofThisGoal).addToJobSummary();
        // -T runs modules concurrently
        synchronized (ReactorReport.class) {
            BuildReport report = report(goal.session().getProjects(), file -> true);
            if (report.isEmpty()) {
                return Optional.empty();
            }
            Path page = PostageMojo.results(goal.session().getTopLevelProject()).resolve("report.html");
            report.writePage(page);
            return Optional.of(page);
        }
    }

    /** Tells the user where to find the reason for a failure. */
    static String details(Optional<Path> page) {
        return "See the output above" + page.map(file -> " and " + file).orElse(".");
    }

    private BuildReport report(List<MavenProject> modules, Predicate<Path> selected) throws PostageException {
        BuildReport report = new BuildReport(goal.command());
        for (MavenProject module : modules) {
            report.add(goal.name(module), PostageMojo.results(module), selected.and(goal::isCurrent));
        }
        return report;
    }
}
