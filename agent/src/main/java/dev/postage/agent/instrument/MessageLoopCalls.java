package dev.postage.agent.instrument;

import dev.postage.agent.library.Libraries;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Emits the calls around each message in a method that handles polled messages. Its counters change in mid-method there. */
final class MessageLoopCalls {

    private final MethodVisitor mv;

    private final InstructionCounter count;
    private final CallPathEmitter paths;
    private final boolean wanted;

    MessageLoopCalls(MethodVisitor mv, MethodPlan plan, InstructionCounter count, CallPathEmitter paths) {
        this.mv = mv;

        this.count = count;
        this.paths = paths;
        this.wanted = plan.takesMessages();
    }

    /** Stack: the object that was cast, unchanged. */
    void afterCast(String type) {
        if (wanted && Libraries.isPolledMessage(type)) {
            report("takesMessage", Opcodes.DUP);
        }
    }

    /** Stack: the call's operands, unchanged. */
    void beforeCall(String owner, String name) {
        if (wanted && owner.equals("java/util/Iterator") && name.equals("hasNext")) {
            report("advances", Opcodes.DUP);
        } else if (wanted && Libraries.polls(owner, name)) {
            report("advances", Opcodes.ACONST_NULL);
        }
    }

    private void report(String event, int pushArgument) {
        count.flushAndRestart();
        paths.leave();
        mv.visitInsn(pushArgument);
        RequestCalls.call(mv, event, "Ljava/lang/Object;");
        paths.fetchCounters();
    }
}
