package dev.postage.agent.instrument;

import java.util.HashSet;
import java.util.Set;

/** What the first pass found out about one method. Positions in the code are bytecode offsets. */
final class MethodFacts {
    private static final int LIMIT = 65_535;

    /** Where control can arrive by a jump or an exception. */
    final OffsetSet targets = new OffsetSet();

    /** Targets of backward jumps whose loop calls nothing. */
    final OffsetSet plainLoops = new OffsetSet();

    /** Targets of backward jumps whose loop may call something. */
    final OffsetSet callingLoops = new OffsetSet();

    /** The starts of exception handlers; only collected when counting by call path. */
    final OffsetSet catches = new OffsetSet();

    /** An upper bound on the method's counter slots; only computed when counting by call path. */
    int slots = 1;

    /** Whether some instruction can throw. */
    boolean throwing;

    /** Whether it calls anything. */
    boolean calling;

    /** Whether it creates an object. */
    boolean creating;

    /** The type of polled message to which it casts an object; null if there is none. */
    String messageType;

    /** Whether local 0 is written to, so that it may no longer be {@code this}. */
    boolean thisOverwritten;

    /** Local variable slots of the method. */
    int maxLocals;

    /** Operand stack slots of the method. */
    int maxStack;

    /** Entries of its exception table. */
    int handlers;

    /** Whether this is a constructor that {@link ConstructorScanner} can't analyse. */
    boolean thisUnclear;

    /** Whether it has stack map frames; only checked for version 50, where they are optional. */
    boolean framed;

    /** Whether the JDK makes the compilers inline it. */
    boolean forcedInline;

    /** The bits of its instruction mix. */
    long mix;

    /** Descriptors of the annotations of the method. */
    Set<String> annotations = Set.of();

    void annotated(String annotation) {
        forcedInline |= annotation.equals("Ljdk/internal/vm/annotation/ForceInline;");
        Set<String> more = new HashSet<>(annotations);
        more.add(annotation);
        annotations = more;
    }

    /**
     * Whether instrumenting would exceed the limit on locals, stack or handlers. Code size is only known afterwards.
     */
    boolean full() {
        return maxLocals + MethodPlan.MOST_INSERTED + SavedOperands.MOST_LOCALS > LIMIT
                || maxStack + CounterCalls.STACK + 1 > LIMIT
                || handlers + CatchAllHandler.HANDLERS > LIMIT;
    }

    /** Whether every run of the method executes the same instructions, unless it throws. */
    boolean singlePath() {
        return targets.isEmpty();
    }

    boolean loops() {
        return !plainLoops.isEmpty() || !callingLoops.isEmpty();
    }
}
