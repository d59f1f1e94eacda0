package dev.postage.agent.instrument.scan;

import dev.postage.agent.instrument.classfile.OffsetSet;
import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.jar.asm.Opcodes;

/** What the first pass found out about one method. Positions in the code are bytecode offsets. */
public final class MethodFacts {

    /** Where control can arrive by a jump or an exception. */
    public final OffsetSet targets = new OffsetSet();

    /** Targets of backward jumps whose loop calls nothing. */
    public final OffsetSet plainLoops = new OffsetSet();

    /** Targets of backward jumps whose loop may call something. */
    public final OffsetSet callingLoops = new OffsetSet();

    /** The starts of exception handlers; only collected when counting by call path. */
    public final OffsetSet catches = new OffsetSet();

    /** An upper bound on the method's counter slots; only computed when counting by call path. */
    public int slots = 1;

    /** Whether some instruction can throw. */
    public boolean throwing;

    /** How many of the method's instructions are calls. */
    public int calls;

    /** Whether the method calls, allocates or locks, other than on a straight path to a {@code throw}. */
    boolean busy;

    /** How many of the method's instructions call {@code System.nanoTime}. */
    public int nanoTimeCalls;

    /** Whether the method creates an object. */
    public boolean creating;

    /** The type of polled message to which the method casts an object; null if there is none. */
    public String messageType;

    /** Whether local 0 is written to, so that it may no longer be {@code this}. */
    public boolean thisOverwritten;

    /** Local variable slots of the method. */
    public int maxLocals;

    /** Operand stack slots of the method. */
    public int maxStack;

    /** Entries of its exception table. */
    public int handlers;

    /** Whether this is a constructor that {@link ConstructorScanner} can't analyse. */
    public boolean thisUnclear;

    /** Whether the method has stack map frames; only checked for version 50, where they are optional. */
    public boolean framed;

    /** Whether the JDK makes the compilers inline the method. */
    boolean forcedInline;

    /** The bits of its instruction mix. */
    public long mix;

    /** Descriptors of the annotations of the method. */
    public Set<String> annotations = Set.of();

    void annotated(String annotation) {
        forcedInline |= annotation.equals("Ljdk/internal/vm/annotation/ForceInline;");
        Set<String> more = new HashSet<>(annotations);
        more.add(annotation);
        annotations = more;
    }

    /** Whether every run of the method executes the same instructions, unless it throws. */
    public boolean singlePath() {
        return targets.isEmpty();
    }

    /** Whether the method returns without having called, allocated or locked anything. */
    public boolean isLeaf() {
        return !busy && callingLoops.isEmpty();
    }

    /** Whether an instruction calls, allocates or locks. */
    public static boolean endsLeaf(int opcode) {
        return (opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.ANEWARRAY)
                || opcode == Opcodes.MULTIANEWARRAY
                || opcode == Opcodes.MONITORENTER;
    }

    boolean loops() {
        return !plainLoops.isEmpty() || !callingLoops.isEmpty();
    }
}
