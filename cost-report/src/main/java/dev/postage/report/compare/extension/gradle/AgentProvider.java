package dev.postage.report.compare.extension.gradle;

import static java.util.stream.Collectors.toList;

import dev.postage.report.compare.extension.shared.CountingArguments;
import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.gradle.api.Project;
import org.gradle.api.tasks.testing.Test;
import org.gradle.process.CommandLineArgumentProvider;
import org.gradle.testing.jacoco.plugins.JacocoPluginExtension;
import org.gradle.testing.jacoco.plugins.JacocoTaskExtension;

/**
 * Adds the agent to a test task. Unlike {@code jvmArgs}, a provider survives a build that assigns its own at the last
 * moment.
 */
final class AgentProvider implements CommandLineArgumentProvider {

    /** The agent comes last. */
    private final List<String> arguments;

    private AgentProvider(List<String> arguments) {
        this.arguments = new ArrayList<>(arguments);
    }

    /** @param options further options of the JVM */
    static void attach(GradleBuild build, Test test, List<String> options) {
        Project project = test.getProject();
        AgentProvider provider = new AgentProvider(options);
        build.whenStarted(
                test,
                () -> Projects.report(project, "java", test.getJavaVersion().getMajorVersion(), ""));
        if (!build.isInPlace() && !Exchange.isSet("trial")) {
            provider.removeJacoco(test);
        }
        List<String> own = new ArrayList<>(Exchange.setting("default-options"));
        if (test.getJvmArgs() != null) {
            own.addAll(test.getJvmArgs());
        }
        test.setJvmArgs(own);
        provider.arguments.add(CountingArguments.agentFor(project.getProjectDir()));
        build.whenStarted(test, () -> provider.addScaffolding(test));
        test.getJvmArgumentProviders().add(provider);
    }

    /** Removes JaCoCo from a test task, because its probes would be counted. */
    private void removeJacoco(Test test) {
        Object coverage = test.getExtensions().findByName("jacoco");
        if (coverage instanceof JacocoTaskExtension && ((JacocoTaskExtension) coverage).isEnabled()) {
            Projects.report(test.getProject(), "jacoco", "");
            ((JacocoTaskExtension) coverage).setEnabled(false);
            JacocoPluginExtension plugin = test.getProject().getExtensions().findByType(JacocoPluginExtension.class);
            arguments.addAll(CountingArguments.inPlaceOfJacoco(plugin == null ? null : plugin.getToolVersion()));
        }
    }

    /** Names the folders and jars of the projects that only tests depend on. Needs the compiled classes. */
    private void addScaffolding(Test test) {
        List<Path> outputs = new ArrayList<>();
        for (Project supporting : supportingProjects(test.getProject())) {
            Projects.report(supporting, "scaffolding", "");
            outputs.add(Projects.buildFolder(supporting).toPath());
        }
        int agent = arguments.size() - 1;
        for (File entry : test.getClasspath().getFiles()) {
            if (outputs.stream().anyMatch(entry.toPath()::startsWith)) {
                arguments.set(agent, arguments.get(agent) + CountingArguments.scaffolding(entry));
            }
        }
    }

    /** A project without main code has none, because it exists to test them. */
    private static List<Project> supportingProjects(Project project) {
        Predicate<String> ofTests = configuration -> configuration.matches("test.*|.*Test.*");
        Set<Project> all = project.getRootProject().getAllprojects();
        Set<String> paths = Projects.usedProjects(project, ofTests);
        all.forEach(other -> paths.removeAll(Projects.usedProjects(other, ofTests.negate())));
        paths.remove(project.getPath());
        if (paths.isEmpty() || !hasMainCode(project)) {
            return Collections.emptyList();
        }
        return all.stream()
                .filter(other -> paths.contains(other.getPath()) && !Projects.isListed("main-code", other))
                .collect(toList());
    }

    private static boolean hasMainCode(Project project) {
        return Projects.sourceSets(project).stream()
                .filter(set -> set.getName().equals("main"))
                .flatMap(set -> set.getOutput().getClassesDirs().getFiles().stream())
                .anyMatch(CountingArguments::hasClasses);
    }

    @Override
    public Iterable<String> asArguments() {
        return arguments;
    }
}
