package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.tests.AllowedTests;
import dev.postage.report.code.tests.TestPorter;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.cause.BaseCommit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The base's tests of one module, as {@code package.Class.method}.
 *
 * @param kept the tests whose successors ran in the working tree
 * @param gone the tests that the change has deleted, disabled or excluded, which must not run on its code
 * @param lostScenario whether one of those is a scenario of Cucumber, so that no feature file may run
 */
record OldTests(Set<String> kept, Set<String> gone, boolean lostScenario) {
    /** Empty if a test is gone that is neither a method, nor in a known class, nor a scenario. */
    static Optional<OldTests> of(String module, ModuleBase base, SavedSuites before, CountedSuites now) {
        List<ReportedTest> disabled = now.tests().outcomes().skipped().stream()
                .filter(Predicate.not(Set.copyOf(before.tests().skipped())::contains))
                .toList();
        Set<String> running = now.suites().get(module).tests().stream()
                .filter(row -> disabled.stream().noneMatch(test -> test.isRunOf(module, row.method())))
                .map(BaseCommit::nameOf)
                .collect(Collectors.toSet());
        OldTests tests = new OldTests(new HashSet<>(), new HashSet<>(), false);
        before.baselines()
                .get(module)
                .testNames()
                .forEach((row, name) -> (running.contains(base.newName().apply(row)) ? tests.kept : tests.gone)
                        .add(TestCost.withoutDynamicName(name)));
        Set<ReportedTest> reported = now.tests().outcomes().ran().collect(Collectors.toSet());
        List<ReportedTest> others = before.tests().ran().stream()
                .filter(test -> test.module().equals(module) && !reported.contains(test) && !tests.hasMethodOf(test))
                .toList();
        others.forEach(test -> tests.gone.add(test.className() + "." + test.name()));
        if (others.stream()
                .allMatch(test -> tests.kept.stream().anyMatch(name -> name.startsWith(test.className() + ".")))) {
            return Optional.of(tests);
        }
        boolean cucumber = now.build().modules().stream()
                .filter(each -> each.name().equals(module))
                .flatMap(each -> each.classPaths().tests().stream())
                .anyMatch(jar -> jar.file().getFileName().toString().startsWith("cucumber-"));
        return cucumber ? Optional.of(new OldTests(tests.kept, tests.gone, true)) : Optional.empty();
    }

    /**
     * Whether the base has a test with the same method name. A build may report a test under the display name of its
     * class, so only the method is compared.
     */
    private boolean hasMethodOf(ReportedTest test) {
        String method = "." + test.method();
        return Stream.concat(kept.stream(), gone.stream()).anyMatch(name -> name.endsWith(method));
    }

    /**
     * Edits the class files of a module that has the base's tests, as {@link TestPorter} says.
     *
     * @param tested false if only its classes may be used, by the tests that this describes
     * @return the names of the edited classes
     */
    Set<String> port(BuiltModule module, boolean tested, SavedSuites before, Edits edits, CountedSuites now)
            throws IOException {
        for (Path feature : lostScenario ? FileTree.files(module.folder(), "*.feature") : List.<Path>of()) {
            Files.delete(feature);
        }
        Set<MethodKey> executed = now.suites().values().stream()
                .flatMap(suite -> suite.code().executed().keySet().stream())
                .collect(Collectors.toSet());
        Map<String, byte[]> ported;
        try (URLClassLoader classPath = classPathOf(module)) {
            ported = new TestPorter(edits, executed, name -> read(classPath, name))
                    .port(
                            module.folders().classes(true),
                            new AllowedTests(before.classes().tests(), kept, gone),
                            tested);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        for (Path folder : module.folders().layout().tests()) {
            for (Map.Entry<String, byte[]> type : ported.entrySet()) {
                Path file = folder.resolve(type.getKey().replace('.', '/') + ".class");
                if (Files.deleteIfExists(file)) {
                    Files.write(file, type.getValue());
                }
            }
        }
        return ported.keySet();
    }

    /** The tests of several modules together. */
    static OldTests all(Collection<OldTests> modules) {
        return new OldTests(
                modules.stream().flatMap(each -> each.kept.stream()).collect(Collectors.toSet()),
                modules.stream().flatMap(each -> each.gone.stream()).collect(Collectors.toSet()),
                false);
    }

    /** Only finds files, and never loads a class. */
    private static URLClassLoader classPathOf(BuiltModule module) throws IOException {
        List<URL> entries = new ArrayList<>();
        for (Jar jar : module.classPaths().tests()) {
            entries.add(jar.file().toUri().toURL());
        }
        return new URLClassLoader(entries.toArray(URL[]::new), null);
    }

    private static Optional<byte[]> read(URLClassLoader classPath, String name) {
        if (classPath.findResource(name + ".class") == null) {
            return Optional.empty();
        }
        try (InputStream file = classPath.getResourceAsStream(name + ".class")) {
            return Optional.of(file.readAllBytes())
                    .filter(bytes -> ClassFile.of(bytes).map(ClassFile::name).isPresent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
