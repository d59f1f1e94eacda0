package dev.postage.report.compare.suites;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the counts file that the agent would write for some scripted tests.
 *
 * @param outside the instructions of each method outside the tests; if empty, the file has no totals by thread
 */
record ScriptedCounts(ScriptedCode main, Path testClasses, Optional<Long> outside) {
    /** Returns a new subfolder with the file. */
    Path write(List<ScriptedTest> tests, Path folder) throws IOException {
        List<ScriptedTest> counted = tests.stream()
                .filter(test -> !test.is("skipped") && !test.is("lost") && !test.is("removed"))
                .toList();
        Map<CodeCounts.Unit, Integer> units = new LinkedHashMap<>();
        List<CodeCounts.Point> details = counted.stream()
                .map(test -> test.details(main, unit -> units.computeIfAbsent(unit, any -> units.size())))
                .toList();
        ProductionCounts production = production(counted, unit -> units.computeIfAbsent(unit, any -> units.size()));
        CodeCounts code = new CodeCounts(
                loaded(counted),
                List.copyOf(units.keySet()),
                details,
                Optional.of(main.resources()),
                counted.stream().anyMatch(test -> test.is("whole")) ? Optional.empty() : Optional.of(production));
        List<MethodName> methods = new ArrayList<>();
        List<ThreadCounts> threads = outside.isPresent()
                ? List.of(
                        thread("main", totals(code, production), methods),
                        thread("consumer", background(production), methods))
                : List.of();
        Path counts = Files.createTempDirectory(folder, "counts");
        CountsWriter.write(
                new RawCounts(
                        new TreeMap<>(Map.of(
                                "java.runtime.version",
                                "17.0.15+6",
                                "unit.counted",
                                tests.stream().anyMatch(test -> test.is("exact"))
                                        ? "instructions"
                                        : "outside-intrinsics")),
                        0,
                        new Coverage(
                                1,
                                1,
                                0,
                                0,
                                List.of(),
                                tests.stream()
                                        .filter(test -> test.is("uncounted"))
                                        .map(test -> new Coverage.Uncounted("Cart", "it is damaged"))
                                        .toList()),
                        methods,
                        List.of(),
                        List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), threads)),
                        List.of(),
                        List.of(),
                        counted.stream().map(ScriptedTest::counts).toList(),
                        ScriptedTest.METRICS.stream()
                                .filter(label -> !label.startsWith("waits")
                                        || tests.stream().noneMatch(test -> test.is("waitless")))
                                .map(label -> new CountedMetric(label, ""))
                                .toList(),
                        Optional.empty(),
                        List.of(),
                        Optional.of(code),
                        service(counted)),
                counts.resolve("1.counts"));
        long jvms = tests.stream().mapToLong(test -> test.number("jvms")).max().orElse(1);
        for (long jvm = 2; jvm <= jvms; jvm++) {
            Files.copy(counts.resolve("1.counts"), counts.resolve(jvm + ".counts"));
        }
        return counts;
    }

    private static Optional<ServiceCounts> service(List<ScriptedTest> tests) {
        List<ServiceCounts.Row> rows =
                tests.stream().map(ScriptedTest::serviceRow).toList();
        return tests.stream().anyMatch(test -> test.is("endpoint"))
                ? Optional.of(new ServiceCounts(0, 1_000, false, 0, rows, List.of()))
                : Optional.empty();
    }

    private ProductionCounts production(List<ScriptedTest> tests, ToIntFunction<CodeCounts.Unit> index) {
        return new ProductionCounts(
                tests.stream().map(test -> test.scaffolding(index)).toList(),
                tests.stream()
                        .flatMap(test -> test.part("set-up"))
                        .map(part -> new ProductionCounts.SetUp(
                                part.counts("<init>"), part.details(main, index), part.scaffolding(index)))
                        .toList(),
                tests.stream()
                        .flatMap(test -> test.part("thread"))
                        .flatMap(part -> part.details(main, index).inclusive().stream())
                        .toList());
    }

    private Map<MethodName, Long> totals(CodeCounts code, ProductionCounts production) {
        Map<MethodName, Long> totals = new LinkedHashMap<>();
        Stream.concat(code.points().stream(), production.setUps().stream().map(ProductionCounts.SetUp::details))
                .flatMap(testDetails -> testDetails.uses().stream())
                .forEach(use -> {
                    if (code.units().get(use.unit()) instanceof CodeCounts.Method method) {
                        totals.merge(method.name(), use.instructions(), Long::sum);
                    }
                });
        totals.replaceAll((method, inTests) -> inTests + outside.orElseThrow());
        return totals;
    }

    private static Map<MethodName, Long> background(ProductionCounts production) {
        return production.background().stream()
                .collect(Collectors.toMap(
                        InclusiveCost::method,
                        cost -> cost.instructions() + cost.events().get(InclusiveCost.SCAFFOLDING),
                        Long::sum));
    }

    /** @param names the methods of the counts file, to which this adds the thread's */
    private static ThreadCounts thread(String name, Map<MethodName, Long> totals, List<MethodName> names) {
        names.addAll(totals.keySet().stream()
                .filter(method -> !names.contains(method))
                .toList());
        List<MethodCounts> methods = names.stream()
                .filter(totals::containsKey)
                .map(method -> new MethodCounts(names.indexOf(method), totals.get(method), 0, 0))
                .toList();
        long all = methods.stream().mapToLong(MethodCounts::instructions).sum();
        return new ThreadCounts(name, all, 0, 0, 0, methods, List.of());
    }

    private List<CodeCounts.ClassFile> loaded(List<ScriptedTest> tests) throws IOException {
        List<CodeCounts.ClassFile> files = new ArrayList<>();
        main.classes().values().forEach(bytes -> files.add(new CodeCounts.ClassFile(false, bytes)));
        for (Path file : FileTree.files(testClasses, "*.class")) {
            if (tests.stream()
                    .anyMatch(test ->
                            file.getFileName().toString().split("\\W", 2)[0].equalsIgnoreCase(test.name()))) {
                files.add(new CodeCounts.ClassFile(true, Files.readAllBytes(file)));
            }
        }
        return files;
    }
}
