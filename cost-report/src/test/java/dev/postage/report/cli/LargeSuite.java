package dev.postage.report.cli;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.CommitMessages;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A suite with any number of tests, each of which runs its own method, before and after a change. Twenty methods share a class, or as many as the property {@code per.class} says.
 *
 * @param size the number of tests, a multiple of those in a class
 */
record LargeSuite(Path folder, Shape shape, int size) {
    private static final int PER_CLASS = Integer.getInteger("per.class", 20);
    private static final long INSTRUCTIONS = 10_000;
    private static final Cost NONE = ReadCommandFixture.NONE;
    private static final MethodName SHARED = new MethodName("shop.Shared", "m0", "()V");

    /** What the change does. The last test grows most. */
    enum Shape {
        /** Nothing. */
        PASSING,
        /** Each test's own method makes it fail. */
        CAUSES,
        /** Each test's own method earns a notice. */
        NOTICES,
        /** One method, which all tests run, makes them fail. */
        ONE_CAUSE,
        /** As with {@link #CAUSES}, and a method that all tests run has changed too. */
        SHARED;

        boolean editsOwn() {
            return this != PASSING && this != ONE_CAUSE;
        }

        boolean editsShared() {
            return this == ONE_CAUSE || this == SHARED;
        }
    }

    /** Saves the baseline {@code main}, and writes the counts after the change to {@code after.counts}. */
    LargeSuite write() throws IOException {
        CountsWriter.write(counts(Shape.PASSING), folder.resolve("before.counts"));
        CountsWriter.write(counts(shape), folder.resolve("after.counts"));
        new SuiteGate(folder, List.of(), Optional.empty(), Optional.of("main"), Optional.empty())
                .save(SuiteReader.read(folder, List.of("before.counts")));
        return this;
    }

    /** What {@code postage compare} does with the counts, once it has built both commits. */
    Result compare(String commitMessage) throws IOException, LimitException {
        SuiteCost now = SuiteReader.read(folder, List.of("after.counts"));
        Edits edits = BuiltCode.of(mainCode(Shape.PASSING)).editsIn(mainCode(shape));
        JudgedSuite judged = new SuiteGate(folder, List.of(), Optional.of("main"), Optional.empty(), Optional.empty())
                .judge(now, Optional.empty());
        MethodComparison methods = new MethodComparison(edits);
        methods.add(workload(edits));
        Draft draft = Draft.merging(Map.of("tests", Draft.of(judged)))
                .with(Differences.NONE.withFindings(methods.result(folder, List.of(), false, List.of())));
        return CommitMessages.of(Map.of("abc1234", commitMessage))
                .applyTo(draft)
                .finishCheck(/* allChanges= */ false);
    }

    private Map<String, List<CompiledClass>> mainCode(Shape change) {
        return Map.of(
                "",
                classes(change).stream()
                        .filter(file -> !file.ofTests())
                        .map(file -> CompiledClass.of(file.bytes(), false).orElseThrow())
                        .toList());
    }

    private static MethodWorkload workload(Edits edits) {
        Map<MethodKey, MethodCost> before = new HashMap<>();
        Map<MethodKey, MethodCost> after = new HashMap<>();
        for (MethodKey method : edits.methods().keySet()) {
            before.put(method, new MethodCost(once(100), Map.of()));
            after.put(
                    method,
                    new MethodCost(once(900), Map.of(new SourceSite("C.java", 1, "", "shop.Shared#m0"), once(50))));
        }
        return new MethodWorkload(MethodWorkload.TESTS, before, after, after);
    }

    private static Counts once(long instructions) {
        return new Counts(instructions, 0, 0, new TreeMap<>(Map.of(MethodCost.ENTRIES, 1L)));
    }

    private RawCounts counts(Shape change) {
        List<PointCounts> tests = new ArrayList<>();
        List<CodeCounts.Point> details = new ArrayList<>();
        List<CodeCounts.Unit> units = new ArrayList<>(List.of(new CodeCounts.Method(SHARED)));
        for (int i = 0; i < size; i++) {
            String owner = "shop.C" + i / PER_CLASS;
            String name = "m" + i % PER_CLASS;
            long added = change == Shape.PASSING
                    ? 0
                    : (change == Shape.NOTICES ? INSTRUCTIONS / 10 : 9 * INSTRUCTIONS) * (i == size - 1 ? 2 : 1);
            long own = change.editsOwn() ? added : 0;
            tests.add(new PointCounts(
                    owner + "Test",
                    new MethodName(owner + "Test", name, "()V"),
                    1,
                    0,
                    new Cost(INSTRUCTIONS + added, 10, 240),
                    NONE,
                    NONE,
                    NONE));
            units.add(new CodeCounts.Method(new MethodName(owner, name, "()V")));
            details.add(new CodeCounts.Point(
                    NONE,
                    NONE,
                    List.of(new CodeCounts.Use(0, 100 + added - own, 0, 0), new CodeCounts.Use(i + 1, 100 + own, 0, 0)),
                    0,
                    "",
                    Optional.empty(),
                    List.of(
                            new InclusiveCost(SHARED, 1, 100 + added - own, 0, Map.of()),
                            new InclusiveCost(new MethodName(owner, name, "()V"), 1, 100 + own, 0, Map.of()))));
        }
        return CartCountsFile.file(tests, new CodeCounts(classes(change), units, details));
    }

    private List<CodeCounts.ClassFile> classes(Shape change) {
        List<CodeCounts.ClassFile> classes =
                new ArrayList<>(List.of(new CodeCounts.ClassFile(false, classFile("Shared", 1, change.editsShared()))));
        for (int i = 0; i < size / PER_CLASS; i++) {
            classes.add(new CodeCounts.ClassFile(false, classFile("C" + i, PER_CLASS, change.editsOwn())));
            classes.add(new CodeCounts.ClassFile(true, classFile("C" + i + "Test", PER_CLASS, false)));
        }
        return classes;
    }

    /** The compiler would take longer than what is measured. */
    private static byte[] classFile(String name, int methods, boolean edited) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, "shop/" + name, null, "java/lang/Object", null);
        type.visitSource(name + ".java", null);
        for (int i = 0; i < methods; i++) {
            MethodVisitor method = type.visitMethod(Opcodes.ACC_STATIC, "m" + i, "()V", null, null);
            Label start = new Label();
            method.visitLabel(start);
            method.visitLineNumber(i + 1, start);
            if (edited) {
                method.visitMethodInsn(Opcodes.INVOKESTATIC, "shop/Text", "match", "()V", false);
            }
            method.visitInsn(Opcodes.RETURN);
            method.visitMaxs(0, 0);
        }
        return type.toByteArray();
    }
}
