package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.plan.RequestCalls;
import dev.postage.agent.library.Libraries;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Emits the calls around each message in a method that handles polled messages. Such a method switches its counters at
 * each message.
 */
public final class MessageLoopCalls {

    /** Represents any queue as the source of a message, because the queue itself may lie below other operands. */
    private static final String QUEUE = "queue";

    private final MethodVisitor mv;
    private final InstructionCounter count;
    private final CallPathEmitter paths;
    private final boolean wanted;

    public MessageLoopCalls(MethodVisitor mv, MethodPlan plan, InstructionCounter count, CallPathEmitter paths) {
        this.mv = mv;
        this.count = count;
        this.paths = paths;
        this.wanted = plan.callbacks().takesMessages();
    }

    /** Stack: the object that was cast, unchanged. */
    public void afterCast(String type) {
        if (wanted && Libraries.isPolledMessage(type)) {
            pause();
            mv.visitInsn(Opcodes.DUP); // message
            report("takesMessage");
        }
    }

    /** Stack: the call's operands, unchanged. */
    public void beforeCall(String owner, String name) {
        if (wanted && owner.equals("java/util/Iterator") && name.equals("hasNext")) {
            pause();
            mv.visitInsn(Opcodes.DUP); // iterator
            report("advances");
        } else if (wanted && Libraries.polls(owner, name)) {
            pause();
            mv.visitInsn(Opcodes.ACONST_NULL); // null
            report("advances");
        } else if (wanted && takesFromQueue(owner, name)) {
            pause();
            mv.visitLdcInsn(QUEUE); // source
            report("advances");
        }
    }

    private static boolean takesFromQueue(String owner, String name) {
        return owner.startsWith("java/util/") && (name.equals("take") || name.equals("poll"));
    }

    private void pause() {
        count.flushAndRestart();
        paths.leave();
    }

    private void report(String event) {
        RequestCalls.call(mv, event, "Ljava/lang/Object;");
        paths.fetchCounters();
    }
}
