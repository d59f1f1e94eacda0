package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.util.List;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.MavenProjectHelper;

/** Gets the steps of each module just before they run. Only then are the default phases of all goals known. */
public final class PlanListener implements ProjectExecutionListener {

    /** Maven injects it, as {@code components.xml} asks. */
    private MavenProjectHelper helper;

    /** Maven creates it. */
    public PlanListener() {}

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
        MavenProject module = event.getProject();
        MavenSession session = event.getSession();
        List<MojoExecution> plan = event.getExecutionPlan();
        if (Exchange.isSet("in-place")) {
            if (Exchange.isSet("shard")) {
                new ShardClasses(module).adapt(plan, session);
            }
            ModuleProgress.of(module).resume(plan, helper);
            return;
        }
        boolean used = Exchange.isSet("scenarios") || session.getProjects().size() > 1;
        NeededSteps needed = new NeededSteps(plan, used);
        for (MojoExecution step : needed.others()) {
            plan.remove(step);
            if (needed.mayBeMissed(step)) {
                Exchange.report(module.getBasedir(), "left-out", NeededSteps.nameOf(step));
            }
        }
    }

    @Override
    public void beforeProjectExecution(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionFailure(ProjectExecutionEvent event) {}
}
