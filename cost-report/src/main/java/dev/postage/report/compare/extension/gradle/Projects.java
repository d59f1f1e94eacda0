package dev.postage.report.compare.extension.gradle;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.Dependency;
import org.gradle.api.artifacts.ProjectDependency;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;

/** Questions about a project's model. Lists are copied, because looking at one element may create others. */
final class Projects {

    private Projects() {}

    static void report(Project project, String key, Object... values) {
        Exchange.report(project.getProjectDir(), key, values);
    }

    /** Reports one fact for each value. */
    static void reportEach(Project project, String key, Collection<?> values) {
        values.forEach(value -> report(project, key, value));
    }

    static boolean isListed(String setting, Project project) {
        return Exchange.lists(setting, project.getProjectDir());
    }

    static File buildFolder(Project project) {
        return project.getLayout().getBuildDirectory().get().getAsFile();
    }

    /** Whether a project has scenarios, and those are wanted. */
    static boolean hasScenarios(Project project) {
        return Exchange.isSet("scenarios") && project.file("postage.yaml").isFile();
    }

    static List<SourceSet> sourceSets(Project project) {
        Object sets = project.getExtensions().findByName("sourceSets");
        return sets instanceof SourceSetContainer ? new ArrayList<>((SourceSetContainer) sets) : new ArrayList<>();
    }

    /** The names of the libraries and projects in all its configurations. */
    static Set<String> declaredNames(Project project) {
        Set<String> names = new LinkedHashSet<>();
        dependencies(project, configuration -> true).forEach(dependency -> names.add(dependency.getName()));
        return names;
    }

    /** The paths of the projects that it depends on, in the configurations with these names. */
    static Set<String> usedProjects(Project project, Predicate<String> configurations) {
        Set<String> paths = new HashSet<>();
        for (Dependency dependency : dependencies(project, configurations)) {
            if (dependency instanceof ProjectDependency) {
                paths.add(pathOf((ProjectDependency) dependency));
            }
        }
        return paths;
    }

    /** Gradle 8.11 has added the path, and Gradle 9 has removed the project. */
    private static String pathOf(ProjectDependency dependency) {
        return GroovyProperties.has(dependency, "path")
                ? dependency.getPath()
                : ((Project) GroovyProperties.get(dependency, "dependencyProject")).getPath();
    }

    /** The dependencies in the configurations with these names. */
    static List<Dependency> dependencies(Project project, Predicate<String> configurations) {
        List<Dependency> dependencies = new ArrayList<>();
        for (Configuration configuration : new ArrayList<>(project.getConfigurations())) {
            if (configurations.test(configuration.getName())) {
                dependencies.addAll(configuration.getDependencies());
            }
        }
        return dependencies;
    }
}
