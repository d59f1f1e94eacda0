package dev.postage.agent.collect;

import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.library.LibraryLoops;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Reduces a stack trace to the calls of the main code. */
public final class ReadSteps {
    private ReadSteps() {}

    /**
     * The outermost first.
     *
     * @param stack the innermost frame first
     * @param mainClasses binary names
     */
    public static List<ReadPath.Step> in(StackTraceElement[] stack, Set<String> mainClasses) {
        List<ReadPath.Step> steps = new ArrayList<>();
        int inner = -1;
        for (int frame = 1; frame < stack.length; frame++) {
            if (mainClasses.contains(stack[frame].getClassName())) {
                int function = LibraryLoops.functionBelow(stack, frame, inner);
                steps.add(step(
                        stack[frame],
                        stack[frame].getLineNumber(),
                        nameOf(stack[frame - 1]),
                        function < 0 ? "" : nameOf(stack[function])));
                inner = frame;
            }
        }
        if (inner >= 0 && inner + 1 < stack.length && LibraryLoops.isStage(stack[inner + 1])) {
            steps.add(step(stack[inner], 0, "", nameOf(stack[inner])));
        }
        Collections.reverse(steps);
        return steps;
    }

    private static ReadPath.Step step(StackTraceElement frame, int line, String callee, String looped) {
        return new ReadPath.Step(frame.getClassName(), frame.getMethodName(), Math.max(0, line), callee, looped);
    }

    private static String nameOf(StackTraceElement frame) {
        return frame.getClassName().startsWith("java.lang.Postage")
                ? ""
                : frame.getClassName() + "#" + frame.getMethodName();
    }
}
