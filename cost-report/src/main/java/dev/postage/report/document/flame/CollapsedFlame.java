package dev.postage.report.document.flame;

import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.io.Writer;

/**
 * Writes the collapsed-stack format: one line for each call path, with its methods separated by semicolons, a space, and
 * the cost of the last method itself. A differential graph has two numbers on each line, the earlier one first.
 *
 * <p>Lines are sorted by method, and their numbers add up to the total of the tree. A number is negative if the larger run
 * counted less than the smaller one.
 */
final class CollapsedFlame {
    private CollapsedFlame() {}

    static void write(FlameGraph graph, Writer out) throws IOException {
        Frames frames = Frames.of(graph);
        boolean compared = graph.comparison().isPresent();
        StringBuilder stack = new StringBuilder();
        int[] ends = new int[frames.size()];
        for (int i = 0; i < ends.length; i++) {
            int caller = frames.caller(i);
            stack.setLength(caller < 0 ? 0 : ends[caller]);
            stack.append(caller < 0 ? "" : ";").append(name(frames.method(i)));
            ends[i] = stack.length();
            if (frames.self(i) != 0 || frames.selfBefore(i) != 0) {
                out.append(stack).append(' ');
                out.append(compared ? frames.selfBefore(i) + " " : "");
                out.append(Long.toString(frames.self(i))).append('\n');
            }
        }
    }

    /** The method name, with an underscore for each character that would end a name or a line. */
    private static String name(MethodKey method) {
        return FrameFormatter.name(method)
                .replace(", ", ",")
                .codePoints()
                .map(codePoint -> endsAName(codePoint) ? '_' : codePoint)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean endsAName(int codePoint) {
        return codePoint == ';'
                || Character.isSpaceChar(codePoint)
                || Character.isISOControl(codePoint)
                || Character.getType(codePoint) == Character.SURROGATE;
    }
}
