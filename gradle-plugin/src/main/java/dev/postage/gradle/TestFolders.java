package dev.postage.gradle;

import dev.postage.plugin.BuildDescription;
import java.io.File;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.gradle.api.Project;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.testing.Test;

/** The folders of a test task's project, in a form that the configuration cache can store. */
final class TestFolders {
    private final File module;
    private final File output;
    private final List<File> mainClasses = new ArrayList<>();
    private final List<File> testClasses = new ArrayList<>();
    private final List<File> otherClasses = new ArrayList<>();
    private final List<File> testResources = new ArrayList<>();
    private final List<File> copiedResources = new ArrayList<>();

    TestFolders(Test test) {
        Project project = test.getProject();
        module = project.getProjectDir();
        output = project.getLayout().getBuildDirectory().get().getAsFile();
        if (test.getTestClassesDirs() != null) {
            testClasses.addAll(test.getTestClassesDirs().getFiles());
        }
        SourceSetContainer sets = project.getExtensions().findByType(SourceSetContainer.class);
        if (sets != null) {
            sets.forEach(this::add);
        }
    }

    private void add(SourceSet set) {
        Set<File> classes = set.getOutput().getClassesDirs().getFiles();
        copiedResources.add(set.getOutput().getResourcesDir());
        if (set.getName().equals(SourceSet.MAIN_SOURCE_SET_NAME)) {
            mainClasses.addAll(classes);
        } else if (set.getName().matches("test|testFixtures") || !Collections.disjoint(classes, testClasses)) {
            testClasses.addAll(classes);
            testResources.addAll(set.getResources().getSrcDirs());
        } else {
            otherClasses.addAll(classes);
        }
    }

    /**
     * Call this when the task runs. Other source sets and Kotlin targets are taken from its class path, because any
     * others may be left over from an earlier build.
     */
    BuildDescription describe(Test test) {
        List<File> used = test.getClasspath().getFiles().stream()
                .filter(entry -> entry.isDirectory() && !copiedResources.contains(entry))
                .filter(entry -> otherClasses.contains(entry) || entry.toPath().startsWith(output.toPath()))
                .toList();
        return new BuildDescription(module, output, mainClasses, testClasses, used, testResources);
    }
}
