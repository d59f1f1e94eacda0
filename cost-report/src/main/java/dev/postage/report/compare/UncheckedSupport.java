package dev.postage.report.compare;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.ChangedModules;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the modules that a comparison has taken for scaffolding, although they have changes that no test has checked.
 *
 * <p>A dependency's scope does not say whether a module ships. A change is unchecked if it is in a method that no other
 * test checks, or that costs exactly as before there, or in a static initialiser, a resource, the build file or a
 * library.
 *
 * @param unchecked the changed methods that it has not checked
 */
record UncheckedSupport(
        TestComparison tests, CountedSuites now, TestComparison.Compared result, List<ChangedCode> unchecked) {

    /** A new module is left out, because its code may have come from the tests, where the base does not count it. */
    List<BuiltModule> modules() throws LaunchException, InterruptedException {
        Checkout checkout = tests.checkout();
        List<BuiltModule> candidates = now.build().modules().stream()
                .filter(checkout.supportModules()::contains)
                .filter(module -> result.base().classes().main().modules().containsKey(module.name()))
                .toList();
        if (candidates.isEmpty()) {
            return candidates;
        }
        List<String> files = checkout.repository()
                .changedFiles(tests.branch().base().hash(), tests.branch().now().hash());
        Set<String> classes = uncheckedClasses();
        return candidates.stream()
                .filter(module -> ChangedModules.hasOtherChanges(path(module), files)
                        || hasOtherLibraries(module.name())
                        || now.classes().get(module.name()).stream()
                                .anyMatch(type -> classes.contains(SourceNames.stable(type.name()))))
                .toList();
    }

    /** No test checks a static initialiser, but what it sets up decides what the methods cost. */
    private Set<String> uncheckedClasses() {
        Stream<MethodKey> initialisers = result.methods().edits().changes().stream()
                .map(CodeChange::key)
                .filter(key -> key.name().equals("<clinit>"));
        return Stream.concat(
                        Stream.concat(initialisers, result.methods().withSameCost())
                                .map(MethodKey::className),
                        unchecked.stream().map(ChangedCode::className))
                .map(SourceNames::stable)
                .collect(Collectors.toSet());
    }

    /** Gradle reports no libraries for a module without tests, so those of the other modules stand in for them. */
    private boolean hasOtherLibraries(String module) {
        Map<String, List<Jar>> before = tests.cached().libraries(tests.branch().base());
        Map<String, List<Jar>> after = tests.cached().libraries(tests.branch().now());
        return after.keySet().stream()
                .filter(name -> name.equals(module) || after.get(module).isEmpty())
                .anyMatch(name -> !after.get(name).equals(before.getOrDefault(name, after.get(name))));
    }

    private String path(BuiltModule module) {
        return tests.checkout()
                .rootOf(tests.branch().now())
                .relativize(module.folder())
                .toString()
                .replace(File.separatorChar, '/');
    }

    /** Says why the modules count as main code, and what to do if they should not. */
    static String note(List<BuiltModule> modules) {
        return "Only tests depend on "
                + PlainText.enumerated(modules.stream()
                        .map(module -> module.folder().getFileName().toString())
                        .toList())
                + ", but no other test checks the changes there, so that code counts as main code. If it never ships,"
                + " accept its growth, or move it to a test-jar or to Gradle's test fixtures.";
    }
}
