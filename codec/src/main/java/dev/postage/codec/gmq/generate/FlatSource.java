package dev.postage.codec.gmq.generate;

import dev.postage.codec.gmq.idl.Body;
import dev.postage.codec.gmq.idl.IntegerType;
import dev.postage.codec.gmq.idl.Member;
import dev.postage.codec.gmq.idl.RealType;
import dev.postage.codec.gmq.idl.StructType;
import java.util.List;

/** Generates the statements that write a struct of numbers through the composer's fast path. */
final class FlatSource {
    /** HotSpot compiles no method of more than 8,000 bytes, and a member takes up to a hundred. */
    private static final int MOST_MEMBERS = 64;

    private static final int LONGEST_INTEGER = 10;
    private static final int USUAL_INTEGER = 2;
    private static final int LONGEST_HEADER = 2;

    /** The largest payload with a header of one byte. */
    private static final int SMALL_FRAME = 31;

    private FlatSource() {}

    /** Whether each block between its fences is one frame of numbers. */
    static boolean suits(StructType struct) {
        List<Member> members = struct.body().members();
        return struct.extensible()
                && !members.isEmpty()
                && members.size() <= MOST_MEMBERS
                && members.stream().map(Member::type).allMatch(ValueCode::isNumber)
                && struct.body().blocks().stream().noneMatch(List::isEmpty);
    }

    /**
     * @param unknown an expression for the frames that a reader did not know; empty where they are not kept
     * @param otherwise a statement that writes the struct where the short way is closed
     */
    static void add(Body body, String unknown, String otherwise, SourceWriter out) {
        String begin = "out.beginFlat(" + longest(body) + ")";
        out.line("int frame = " + (unknown.isEmpty() ? begin : unknown + ".isEmpty() ? " + begin + " : -1") + ";");
        out.lines("if (frame < 0) {", otherwise, "return;", "}");
        frames(body, out);
        out.line("out.endFlat(frame);");
    }

    /**
     * The same for the list {@code values}, with one look for room for as many as fit. They must keep no unknown frames.
     *
     * @param type of an element, in Java
     */
    static void addVector(Body body, String type, SourceWriter out) {
        out.lines("int size = values.size();", "out.count(size);", "int i = 0;", "while (i < size) {");
        out.line("int frame = out.beginFlat(" + longest(body) + ");");
        out.lines("if (frame < 0) {", "stepByStep(values.get(i++), out);", "continue;", "}");
        out.line("for (int end = i + out.flatRun(" + longest(body) + ", size - i); i < end; i++) {");
        out.line(type + " value = values.get(i);");
        frames(body, out);
        out.lines("}", "out.endFlat(frame);", "}");
    }

    private static int longest(Body body) {
        return length(body.members(), LONGEST_INTEGER)
                + LONGEST_HEADER * body.blocks().size();
    }

    private static void frames(Body body, SourceWriter out) {
        List<List<Member>> blocks = body.blocks();
        out.line("int at;");
        if (!body.members().stream().allMatch(member -> member.type() instanceof RealType)) {
            out.line("long number;");
        }
        for (int i = 0; i < blocks.size(); i++) {
            frame(blocks.get(i), i == 0, i == blocks.size() - 1, out);
        }
    }

    private static void frame(List<Member> members, boolean first, boolean last, SourceWriter out) {
        int room = length(members, USUAL_INTEGER) <= SMALL_FRAME ? 1 : LONGEST_HEADER;
        out.line("at = frame + " + room + ";");
        members.forEach(member -> member(member, out));
        out.line("frame = out.flatFrame(at, frame, " + room + ", " + first + ", " + last + ");");
    }

    private static void member(Member member, SourceWriter out) {
        String number = ValueCode.number(member.type(), "value." + JavaNames.member(member.name()) + "()");
        if (member.type() instanceof RealType) {
            out.line("at = out.flatReal(at, " + number + ");");
            return;
        }
        out.line(
                "number = " + (member.type() instanceof IntegerType ? "out.flatSigned(" + number + ")" : number) + ";");
        out.line("at = number >>> 14 == 0 ? out.flatSmall(at, number)"
                + " : number >>> 28 == 0 ? out.flatMedium(at, number) : out.flatLarge(at, number);");
    }

    private static int length(List<Member> members, int ofInteger) {
        return members.stream()
                .mapToInt(member -> member.type() instanceof RealType ? Double.BYTES : ofInteger)
                .sum();
    }
}
