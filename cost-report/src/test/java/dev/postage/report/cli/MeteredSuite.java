package dev.postage.report.cli;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Builds the counts file of tests that run the methods {@code Cart.m0} to {@code Cart.m5}, each with its callees. */
final class MeteredSuite {
    private static final Cost NONE = ReadCommandFixture.NONE;
    static final int METHODS = 6;

    /** How a method differs from the first version. */
    enum Edit {
        NONE,
        /** It has other instructions, but the same calls. */
        SAME_CALLS,
        NEW_CALL,
        /** It is not declared. */
        ABSENT
    }

    private final Map<Integer, Edit> edits = new HashMap<>();
    private final SortedMap<String, Row> tests = new TreeMap<>();
    private boolean otherDeclaration;

    /** One test, which runs once. */
    static final class Row {
        final long instructions;
        private final List<InclusiveCost> methods = new ArrayList<>();
        private Edit edit = Edit.NONE;
        private long oneTime;
        private long arrayBytes;
        private long inTestCode = 1;

        Row(long instructions) {
            this.instructions = instructions;
        }

        /** Adds a method that it calls so often, with the instructions of all those calls. */
        Row runs(int method, long calls, long cost) {
            methods.add(new InclusiveCost(name(method), calls, cost, 0, Map.of(InclusiveCost.ARRAY_BYTES, arrayBytes)));
            return this;
        }

        /** Applies to the test, and to the methods that are added afterwards. */
        Row allocating(long bytes) {
            arrayBytes = bytes;
            return this;
        }

        Row edited() {
            edit = Edit.SAME_CALLS;
            return this;
        }

        Row loading(long oneTimeInstructions) {
            oneTime = oneTimeInstructions;
            return this;
        }

        Row looping(long ownInstructions) {
            inTestCode = ownInstructions;
            return this;
        }
    }

    MeteredSuite edit(int method, Edit edit) {
        edits.put(method, edit);
        return this;
    }

    MeteredSuite withOtherDeclaration() {
        otherDeclaration = true;
        return this;
    }

    MeteredSuite test(String name, Row row) {
        tests.put(name, row);
        return this;
    }

    /** Writes the counts file into a folder, and returns its name. */
    String write(Path folder) throws IOException {
        List<CodeCounts.Unit> units = new ArrayList<>();
        IntStream.range(0, METHODS).forEach(method -> units.add(new CodeCounts.Method(name(method))));
        List<PointCounts> rows = new ArrayList<>();
        List<CodeCounts.Point> details = new ArrayList<>();
        tests.forEach((name, row) -> {
            MethodName test = new MethodName("CartTest", name, "()V");
            Cost cost = new Cost(row.instructions + row.oneTime, 0, row.arrayBytes);
            rows.add(new PointCounts("CartTest", test, 1, 0, cost, NONE, NONE, NONE));
            details.add(details(row, units.size()));
            units.add(new CodeCounts.Method(test));
        });
        List<CodeCounts.ClassFile> files =
                List.of(new CodeCounts.ClassFile(false, cart()), new CodeCounts.ClassFile(true, testClass()));
        CountsWriter.write(
                CartCountsFile.file(rows, new CodeCounts(files, units, details)), folder.resolve("a.counts"));
        return "a.counts";
    }

    private static CodeCounts.Point details(Row row, int testUnit) {
        List<CodeCounts.Use> uses = new ArrayList<>();
        row.methods.forEach(
                cost -> uses.add(new CodeCounts.Use(cost.method().name().charAt(1) - '0', cost.entries(), 0, 0)));
        uses.add(new CodeCounts.Use(testUnit, row.inTestCode, 0, 0));
        return new CodeCounts.Point(new Cost(row.oneTime, 0, 0), NONE, uses, 0, "", Optional.empty(), row.methods);
    }

    private static MethodName name(int method) {
        return new MethodName("Cart", "m" + method, "()V");
    }

    /** The compiler would take most of a property test's time. */
    private byte[] cart() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, otherDeclaration ? Opcodes.ACC_FINAL : 0, "Cart", null, "java/lang/Object", null);
        type.visitSource("Cart.java", null);
        for (int method = 0; method < METHODS; method++) {
            declare(type, "m" + method, method + 1, edits.getOrDefault(method, Edit.NONE));
        }
        return type.toByteArray();
    }

    private byte[] testClass() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, "CartTest", null, "java/lang/Object", null);
        tests.forEach((name, row) -> declare(type, name, 1, row.edit));
        return type.toByteArray();
    }

    private static void declare(ClassWriter type, String name, int line, Edit edit) {
        if (edit == Edit.ABSENT) {
            return;
        }
        MethodVisitor method = type.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, name, "()V", null, null);
        Label start = new Label();
        method.visitLabel(start);
        method.visitLineNumber(line, start);
        // methods with the same code would look renamed
        method.visitLdcInsn(edit == Edit.SAME_CALLS ? "other " + name : name);
        if (edit == Edit.NEW_CALL) {
            method.visitMethodInsn(Opcodes.INVOKESTATIC, "Text", "match", "()V", false);
        }
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
    }
}
