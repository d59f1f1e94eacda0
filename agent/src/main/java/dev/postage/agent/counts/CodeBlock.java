package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/** Writes and reads the block that holds {@link CodeCounts}. */
final class CodeBlock {
    private static final int METHOD = 0;
    private static final int LIBRARY = 1;

    private CodeBlock() {}

    static void write(CodeCounts code, BlockOutput payload) {
        payload.number(code.classFiles().size());
        for (CodeCounts.ClassFile file : code.classFiles()) {
            payload.octet(file.ofTests() ? 1 : 0);
            payload.bytes(file.bytes());
        }
        payload.number(code.units().size());
        for (CodeCounts.Unit unit : code.units()) {
            write(unit, payload);
        }
        for (CodeCounts.Point details : code.points()) {
            write(details, payload);
        }
    }

    private static void write(CodeCounts.Unit unit, BlockOutput payload) {
        if (unit instanceof CodeCounts.Method method) {
            payload.octet(METHOD);
            payload.text(method.name().className());
            payload.text(method.name().name());
            payload.text(method.name().descriptor());
        } else if (unit instanceof CodeCounts.Library library) {
            payload.octet(LIBRARY);
            payload.text(library.fileName());
            payload.number(library.digest());
        }
    }

    static void write(CodeCounts.Point details, BlockOutput payload) {
        write(details.firstOneTime(), payload);
        write(details.laterOneTime(), payload);
        write(details.uses(), payload);
        payload.number(details.arguments());
        payload.text(details.problem());
    }

    static void write(List<CodeCounts.Use> uses, BlockOutput payload) {
        payload.number(uses.size());
        for (CodeCounts.Use use : uses) {
            payload.number(use.unit());
            payload.number(use.instructions());
            payload.number(use.blocks());
            payload.number(use.bytes());
        }
    }

    private static void write(PointCounts.Cost cost, BlockOutput payload) {
        payload.number(cost.instructions());
        payload.number(cost.blocks());
        payload.number(cost.bytes());
    }

    /** @param testCount how many tests the file has */
    static CodeCounts read(BlockInput payload, int testCount) throws CountsFormatException {
        List<CodeCounts.ClassFile> files = new ArrayList<>();
        for (int left = payload.count("class files", 2); left > 0; left--) {
            files.add(new CodeCounts.ClassFile(payload.octet("a kind of class") != 0, payload.bytes("a class file")));
        }
        List<CodeCounts.Unit> units = new ArrayList<>();
        for (int left = payload.count("methods and libraries", 3); left > 0; left--) {
            units.add(unit(payload));
        }
        List<CodeCounts.Point> details = new ArrayList<>();
        for (int left = testCount; left > 0; left--) {
            details.add(details(payload, units.size()));
        }
        return new CodeCounts(files, units, details);
    }

    static CodeCounts.Point details(BlockInput payload, int units) throws CountsFormatException {
        return new CodeCounts.Point(
                cost(payload),
                cost(payload),
                uses(payload, units),
                below(Integer.MAX_VALUE + 1L, payload, "a digest of arguments"),
                payload.text("a problem"));
    }

    private static CodeCounts.Unit unit(BlockInput payload) throws CountsFormatException {
        return below(LIBRARY + 1, payload, "a kind of code") == METHOD
                ? new CodeCounts.Method(new MethodName(
                        payload.text("a class name"), payload.text("a method name"), payload.text("a descriptor")))
                : new CodeCounts.Library(payload.text("the name of a jar"), payload.number("a digest"));
    }

    static List<CodeCounts.Use> uses(BlockInput payload, int units) throws CountsFormatException {
        List<CodeCounts.Use> uses = new ArrayList<>();
        for (int left = payload.count("methods that a test ran", 4); left > 0; left--) {
            uses.add(new CodeCounts.Use(
                    below(units, payload, "a method"),
                    payload.number("instructions"),
                    payload.number("blocks"),
                    payload.number("bytes")));
        }
        return uses;
    }

    private static PointCounts.Cost cost(BlockInput payload) throws CountsFormatException {
        return new PointCounts.Cost(payload.number("instructions"), payload.number("blocks"), payload.number("bytes"));
    }

    static int below(long limit, BlockInput payload, String what) throws CountsFormatException {
        int start = payload.position();
        long value = payload.number(what);
        if (value >= limit) {
            throw new CountsFormatException(
                    start, "the file is damaged: " + what + " is " + value + " but must be below " + limit);
        }
        return (int) value;
    }
}
