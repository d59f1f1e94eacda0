package dev.postage.agent.instrument.metric;

import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Names the reference on top of the operand stack after the field, class or method that it came from. It reads the
 * code in order and ignores jumps, which is enough for the ways in which compilers load a lock.
 */
public final class ReferenceNames {
    /** The number of local variables that are tracked. */
    private static final int VARIABLES = 32;

    private final Source[] variables = new Source[VARIABLES];

    /** What the current and the previous instruction have pushed, and the latest field that holds a lock; null if unknown. */
    private Source top;

    private Source previous;
    private Source lockField;

    /** An element of the latest field that holds an array of references, unless one has been loaded since. */
    private Source element;

    /** The name is only put together on demand, because few references are locked. */
    private record Source(String owner, String member, String suffix) {}

    /** @param owner the internal name of the class of {@code this}; empty in a static method */
    ReferenceNames(String owner) {
        variables[0] = owner.isEmpty() ? null : new Source(owner, "this", "");
    }

    /** The name of the reference on top of the stack, such as {@code Registry.meters}; empty if it is unknown. */
    String top() {
        return name(top);
    }

    /** The latest field that was read and has the type of a lock; empty if there is none. */
    String lockField() {
        return name(lockField);
    }

    /** Notes any instruction. For some, one of the following methods is called next. */
    void instruction(int opcode) {
        previous = top;
        boolean call = opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEINTERFACE;
        if (opcode == Opcodes.AALOAD) {
            top = element;
            element = null;
        } else if (!call && opcode != Opcodes.DUP && opcode != Opcodes.CHECKCAST) {
            top = null;
        }
    }

    public void variable(int opcode, int variable) {
        if (opcode == Opcodes.ALOAD && variable < VARIABLES) {
            top = variables[variable];
        } else if (opcode == Opcodes.ASTORE && variable < VARIABLES) {
            variables[variable] = previous;
            element = null;
            // javac stores a copy of a monitor just before it enters it
            top = previous;
        }
    }

    public void field(int opcode, String owner, String name, String descriptor) {
        if ((opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) && descriptor.length() > 1) {
            top = new Source(owner, name, "");
            lockField = descriptor.endsWith("Lock;") ? top : lockField;
            element = descriptor.startsWith("[L") ? new Source(owner, name, "[]") : element;
        }
    }

    public void constant(Object value) {
        top = value instanceof Type type ? new Source(type.getInternalName(), "class", "") : null;
    }

    /** A call has returned. A read or write lock keeps the name of the field that holds both locks. */
    void called(MetricEmitter.Call call) {
        if (top == null || !(call.name().equals("writeLock") || call.name().equals("readLock"))) {
            top = new Source(call.owner(), call.name(), "()");
        }
    }

    private static String name(Source source) {
        return source == null ? "" : MetricCode.simpleName(source.owner) + "." + source.member + source.suffix;
    }
}
