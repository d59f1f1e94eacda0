package dev.postage.report.cli;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the counts file of tests that each run some methods of a class {@code Cart}. */
final class CartCountsFile {
    private static final List<String> METHODS = List.of("add", "pay");
    private static final Cost NONE = ReadCommandFixture.NONE;

    /** The instructions of one-time work, and of other threads, in each test that is added from now on. */
    long oneTime;

    long handedOver;
    boolean unfinished;

    /** Whether {@code pay()} is declared as {@code add(int)} instead. */
    boolean overloaded;

    private final String cart;
    private final List<PointCounts> tests = new ArrayList<>();
    private final List<CodeCounts.Point> details = new ArrayList<>();

    /** The arguments are the versions of the two methods. A higher one allocates more. */
    CartCountsFile(int add, int pay) {
        cart = "class Cart { void add() {" + "new Object();\n".repeat(add) + "}\n void pay() {"
                + "new Object();\n".repeat(pay) + "} }";
    }

    /** Adds a test, which runs the methods that its name contains: on other threads, if it hands over any work. */
    CartCountsFile test(String name, long instructions) {
        List<CodeCounts.Use> uses = METHODS.stream()
                .filter(name::contains)
                .map(method -> new CodeCounts.Use(METHODS.indexOf(method), (instructions + handedOver) / 2, 0, 0))
                .toList();
        CodeCounts.Point elsewhere = new CodeCounts.Point(NONE, NONE, handedOver > 0 ? uses : List.of(), 0, "");
        tests.add(ReadCommandFixture.once(name, "()V", instructions + oneTime));
        details.add(new CodeCounts.Point(
                new Cost(oneTime, 0, 0),
                NONE,
                handedOver > 0 ? List.of() : uses,
                0,
                "",
                Optional.of(
                        new CodeCounts.HandedOver(new Cost(handedOver, 0, 0), NONE, NONE, NONE, elsewhere, unfinished)),
                List.of()));
        return this;
    }

    /** Writes it into a folder, and returns its name. */
    String write(Path folder) throws IOException {
        CountsWriter.write(file(tests, code(folder)), folder.resolve("cart.counts"));
        return "cart.counts";
    }

    static RawCounts file(List<PointCounts> tests, CodeCounts code) {
        return file(tests, code, Map.of());
    }

    /** @param platform replaces or adds entries of the fingerprint */
    static RawCounts file(List<PointCounts> tests, CodeCounts code, Map<String, String> platform) {
        TreeMap<String, String> conditions =
                new TreeMap<>(Map.of("java.runtime.version", "17.0.15+6", "unit.counted", "outside-intrinsics"));
        conditions.putAll(platform);
        return new RawCounts(
                conditions,
                0,
                new Coverage(1, 1, 0, 0, List.of(), List.of()),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                tests,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.of(code),
                Optional.empty());
    }

    private CodeCounts code(Path folder) throws IOException {
        String source = overloaded ? cart.replace("pay()", "add(int count)") : cart;
        String methods = tests.stream()
                .map(test -> "void " + test.sourceName() + "() {}")
                .collect(Collectors.joining(" ", "package shop; class CartTest {", "}"));
        return new CodeCounts(
                List.of(
                        new CodeCounts.ClassFile(
                                false,
                                Sources.classFiles(folder, "Cart", source, "--release", "17")
                                        .get(0)),
                        new CodeCounts.ClassFile(
                                true,
                                Sources.classFiles(folder, "CartTest", methods).get(0))),
                METHODS.stream()
                        .<CodeCounts.Unit>map(method -> new CodeCounts.Method(nameOf(method)))
                        .toList(),
                details);
    }

    private MethodName nameOf(String method) {
        return overloaded && method.equals("pay")
                ? new MethodName("Cart", "add", "(I)V")
                : new MethodName("Cart", method, "()V");
    }
}
