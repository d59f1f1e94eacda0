package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.maven.execution.BuildSuccess;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.MavenProjectHelper;

/**
 * Reports the steps that a module finishes in the user's own build, and leaves out those that an earlier run has
 * finished. Only the thread that builds the module uses it.
 */
final class ModuleProgress {
    private static final String CONTEXT_KEY = "postage.progress";

    private final MavenProject module;

    /** The names of the planned steps, which are the same in each run. The steps of a forked lifecycle have none. */
    private final IdentityHashMap<MojoExecution, String> names = new IdentityHashMap<>();

    /** The steps that leave their work to the last module, which finds it in memory. */
    private final Set<MojoExecution> deferring = new HashSet<>();

    private final List<MojoExecution> deferred = new ArrayList<>();
    private Map<Object, Object> propertiesBefore = new HashMap<>();

    private ModuleProgress(MavenProject module) {
        this.module = module;
    }

    static ModuleProgress of(MavenProject module) {
        if (module.getContextValue(CONTEXT_KEY) == null) {
            module.setContextValue(CONTEXT_KEY, new ModuleProgress(module));
        }
        return (ModuleProgress) module.getContextValue(CONTEXT_KEY);
    }

    /** Removes the finished steps from a plan. A module has several plans if the build names an aggregating goal. */
    void resume(List<MojoExecution> plan, MavenProjectHelper helper) {
        if (names.isEmpty()) {
            new ModuleOutputs(module).restore(helper);
        }
        for (MojoExecution step : plan) {
            // 'mvn test verify' has some steps twice
            String name = NeededSteps.nameOf(step) + "@" + step.getExecutionId();
            while (names.containsValue(name)) {
                name += "+";
            }
            names.put(step, name);
        }
        boolean testsFailed = Exchange.lists("failed", module.getBasedir());
        RepeatedSteps repeated = new RepeatedSteps(plan, step -> isListed("finished", step), testsFailed);
        plan.removeAll(repeated.leftOut(step -> isListed("sets-properties", step), module.isExecutionRoot()));
    }

    void begin(MojoExecution step, Parameters parameters) throws ReflectiveOperationException {
        propertiesBefore = new HashMap<>(module.getProperties());
        if (RepeatedSteps.compiles(step) && isListed("finished", step)) {
            TestConfigurer.skipCompiler(step, parameters);
        }
        if (parameters.get("installAtEnd").equals("true")
                || parameters.get("deployAtEnd").equals("true")
                || NeededSteps.nameOf(step).equals("central-publishing:publish")) {
            deferring.add(step);
        }
    }

    void finish(MojoExecution step) {
        if (!names.containsKey(step)) {
            return;
        }
        if (deferring.contains(step)) {
            deferred.add(step);
        } else {
            report("finished", step);
        }
        if (!propertiesBefore.equals(new HashMap<>(module.getProperties()))) {
            report("sets-properties", step);
        }
    }

    /** Call this at the end of the build. */
    void end(MavenSession session) {
        if (!names.isEmpty()) {
            new ModuleOutputs(module).report();
        }
        for (MojoExecution step : deferred) {
            if (session.getProjects().stream().allMatch(other -> of(other).isPast(step, session))) {
                report("finished", step);
            }
        }
    }

    private boolean isPast(MojoExecution step, MavenSession session) {
        return session.getResult().getBuildSummary(module) instanceof BuildSuccess
                || deferred.stream().anyMatch(own -> NeededSteps.nameOf(own).equals(NeededSteps.nameOf(step)));
    }

    private boolean isListed(String setting, MojoExecution step) {
        return names.containsKey(step) && Exchange.lists(setting, module.getBasedir(), names.get(step));
    }

    private void report(String key, MojoExecution step) {
        Exchange.report(module.getBasedir(), key, names.get(step));
    }
}
