package dev.postage.agent.instrument.scan;

import dev.postage.agent.instrument.classfile.OffsetSet;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that a constructor initialises {@code this} with exactly one call, and that all code before that call in the
 * file also runs before it. Java compilers emit nothing else. Other code would need a data flow analysis, and is
 * counted without an exception handler instead.
 */
public final class ConstructorScanner {
    private final String thisName;
    private final String superName;
    private final OffsetSet labels = new OffsetSet();
    private final OffsetSet labelsAfter = new OffsetSet();
    private final OffsetSet targetsAhead = new OffsetSet();
    private final List<int[]> handlers = new ArrayList<>();
    private int created;
    private int calls;
    private boolean unclear;

    public ConstructorScanner(String thisName, String superName) {
        this.thisName = thisName;
        this.superName = superName;
    }

    void label(int offset) {
        labels.add(offset);
        if (calls > 0) {
            labelsAfter.add(offset);
            unclear |= targetsAhead.contains(offset);
        }
    }

    void jump(int offset) {
        if (labels.contains(offset)) {
            unclear |= calls > 0 && !labelsAfter.contains(offset);
        } else if (calls == 0) {
            targetsAhead.add(offset);
        }
    }

    void handler(int start, int end, int handler) {
        handlers.add(new int[] {start, end, handler});
    }

    void created() {
        created++;
    }

    /** Notes a constructor call. It is ambiguous if it could initialise either {@code this} or a new object. */
    void called(String owner) {
        if (owner.equals(thisName) || owner.equals(superName)) {
            unclear |= calls == 0 && created > 0;
            calls += created == 0 ? 1 : 0;
        }
        created -= created > 0 ? 1 : 0;
    }

    /** Whether the constructor has the simple form; valid once all its code has been visited. */
    boolean clear(boolean thisOverwritten) {
        for (int[] handler : handlers) {
            boolean covers = !labelsAfter.contains(handler[0]);
            boolean coversAfter = labelsAfter.contains(handler[1]);
            boolean handlerAfter = labelsAfter.contains(handler[2]);
            unclear |= (covers && handlerAfter) || (coversAfter && !handlerAfter);
        }
        return calls == 1 && !unclear && !thisOverwritten;
    }
}
