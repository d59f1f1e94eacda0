package dev.postage.agent.instrument.plan;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Emits the counter updates and the calls to {@code boot} that instrumented code makes. Comments show the operand stack
 * after each instruction. The build relocates the class names here together with the classes.
 */
public final class CounterCalls {
    public static final String COUNTERS = "dev/postage/agent/boot/PostageCounters";

    /** Mutes JDK code that only runs because an agent is present. */
    public static final String FOR_AGENT = "dev/postage/agent/boot/PostageAgentOverhead";

    public static final String ALLOCATIONS = "dev/postage/agent/boot/PostageAllocations";
    public static final String PATHS = "dev/postage/agent/boot/PostagePaths";
    private static final String DELIVERIES = "dev/postage/agent/boot/PostageDeliveries";
    private static final String INSIDE = "dev/postage/agent/boot/PostageInside";
    private static final String MESSAGES = "dev/postage/agent/boot/PostageMessages";

    /**
     * A placeholder for the class number, replaced when the class is registered. This makes instrumented classes
     * cacheable.
     */
    public static final Integer CLASS_NUMBER = 0x50A7A6E5;

    /** In place of the local variable with the page, in a method that counts in its thread's buffer. */
    public static final int NO_PAGE = -1;

    private static final long UNSIGNED = 0xFFFFFFFFL;

    /** The most operand stack slots that the added code needs beyond the method's own. */
    public static final int STACK = 8;

    /**
     * Like {@link #STACK} if no count has to be made unsigned. It is worth saving, because C1 reserves every slot in
     * each frame.
     */
    static final int SIGNED_STACK = 6;

    /** Like {@link #STACK} for a buffered method that only counts its instructions. With more, C1 would not inline a getter. */
    static final int LEAST_STACK = 3;

    private CounterCalls() {}

    /** Emits a stack map frame with the method's initial locals and one value on the stack. */
    public interface EntryFrame {
        void emit(MethodVisitor mv, String onStack);
    }

    public static void push(MethodVisitor mv, int value) {
        if (value >= -1 && value <= 5) {
            mv.visitInsn(Opcodes.ICONST_0 + value);
        } else if (value >= Byte.MIN_VALUE && value <= Byte.MAX_VALUE) {
            mv.visitIntInsn(Opcodes.BIPUSH, value);
        } else if (value >= Short.MIN_VALUE && value <= Short.MAX_VALUE) {
            mv.visitIntInsn(Opcodes.SIPUSH, value);
        } else {
            mv.visitLdcInsn(value);
        }
    }

    /** Stack: unchanged. Stores the thread's page for this class in a local variable. */
    public static void openPage(MethodVisitor mv, MethodPlan plan) {
        if (plan.buffered()) {
            introduceThread(mv, plan);
            return;
        }
        mv.visitLdcInsn(CLASS_NUMBER); // class
        push(mv, plan.slot()); // class, method
        call(mv, COUNTERS, plan.outsideIntrinsics() ? "enterInline" : "enter", "(II)[J"); // page
        mv.visitVarInsn(Opcodes.ASTORE, plan.pageLocal()); // (empty)
    }

    /** Stack: unchanged. A thread that attaches from native code first runs its own constructor, and gets its ID there. */
    public static void introduceThread(MethodVisitor mv, MethodPlan plan) {
        if (plan.buffered() && plan.constructor() && plan.className().equals("java/lang/Thread")) {
            call(mv, COUNTERS, "introduceThread", "()V");
        }
    }

    /** Stack: ... -> ..., page; for code that adds to this one slot. */
    public static void page(MethodVisitor mv, int pageLocal, int slot) {
        if (pageLocal == NO_PAGE) {
            call(mv, COUNTERS, "pageFor", "(" + slot(mv, NO_PAGE, slot) + ")[J");
        } else {
            mv.visitVarInsn(Opcodes.ALOAD, pageLocal);
        }
    }

    /** Stack: ... -> ..., page, slot; or the class number for {@link #NO_PAGE}. Returns the descriptors of both. */
    public static String slot(MethodVisitor mv, int pageLocal, int slot) {
        if (pageLocal == NO_PAGE) {
            mv.visitLdcInsn(CLASS_NUMBER);
        } else {
            mv.visitVarInsn(Opcodes.ALOAD, pageLocal);
        }
        push(mv, slot);
        return pageLocal == NO_PAGE ? "II" : "[JI";
    }

    /** Stack: ..., long -> ...; adds that amount to the slot. */
    public static void addLong(MethodVisitor mv, int pageLocal, int slot) {
        slot(mv, pageLocal, slot); // amount, page or class, slot
        if (pageLocal == NO_PAGE) {
            call(mv, COUNTERS, "add", "(JII)V"); // (empty)
            return;
        }
        mv.visitInsn(Opcodes.DUP2_X2); // page, slot, amount, page, slot
        mv.visitInsn(Opcodes.LALOAD); // page, slot, amount, count
        mv.visitInsn(Opcodes.LADD); // page, slot, sum
        mv.visitInsn(Opcodes.LASTORE); // (empty)
    }

    /** Stack: unchanged. Adds the method's count of instructions to its slot, as an unsigned number if it may have overflowed. */
    public static void addCount(MethodVisitor mv, MethodPlan plan) {
        if (plan.buffered()) {
            mv.visitVarInsn(Opcodes.ILOAD, plan.countLocal()); // int
            slot(mv, NO_PAGE, plan.slot()); // int, class, slot
            boolean late = plan.callbacks().resumesLate();
            call(mv, late ? MeteredClass.SCAFFOLDING : COUNTERS, late ? "count" : "add", "(III)V"); // (empty)
            return;
        }
        slot(mv, plan.pageLocal(), plan.slot()); // page, slot
        mv.visitInsn(Opcodes.DUP2); // page, slot, page, slot
        mv.visitInsn(Opcodes.LALOAD); // page, slot, long
        mv.visitVarInsn(Opcodes.ILOAD, plan.countLocal()); // page, slot, long, int
        mv.visitInsn(Opcodes.I2L); // page, slot, long, long
        if (plan.mayOverflow()) {
            mv.visitLdcInsn(UNSIGNED); // page, slot, long, long, long
            mv.visitInsn(Opcodes.LAND); // page, slot, long, long
        }
        mv.visitInsn(Opcodes.LADD); // page, slot, long
        mv.visitInsn(Opcodes.LASTORE); // (empty)
    }

    /** Stack: exception -> exception; it leaves a buffered method. */
    public static void unwinds(MethodVisitor mv, MethodPlan plan) {
        mv.visitVarInsn(Opcodes.ILOAD, plan.countLocal()); // exception, int
        slot(mv, NO_PAGE, plan.slot()); // exception, int, class, slot
        call(mv, COUNTERS, "unwinds", "(Ljava/lang/Throwable;III)Ljava/lang/Throwable;"); // exception
    }

    /** Stack: unchanged. Adds a constant to the slot. */
    public static void add(MethodVisitor mv, int pageLocal, int slot, int number) {
        if (pageLocal == NO_PAGE) {
            push(mv, number); // int
            slot(mv, NO_PAGE, slot); // int, class, slot
            call(mv, COUNTERS, "add", "(III)V"); // (empty)
            return;
        }
        slot(mv, pageLocal, slot); // page, slot
        mv.visitInsn(Opcodes.DUP2); // page, slot, page, slot
        mv.visitInsn(Opcodes.LALOAD); // page, slot, long
        if (number == 1) {
            mv.visitInsn(Opcodes.LCONST_1); // page, slot, long, long
        } else {
            push(mv, number); // page, slot, long, int
            mv.visitInsn(Opcodes.I2L); // page, slot, long, long
        }
        mv.visitInsn(Opcodes.LADD); // page, slot, long
        mv.visitInsn(Opcodes.LASTORE); // (empty)
    }

    /** Stack: ..., array -> ..., array. */
    public static void array(MethodVisitor mv, int pageLocal, int slot, int type) {
        mv.visitInsn(Opcodes.DUP); // array, array
        mv.visitInsn(Opcodes.ARRAYLENGTH); // array, length
        String where = slot(mv, pageLocal, slot); // array, length, page, slot
        push(mv, type); // array, length, page, slot, type
        call(mv, ALLOCATIONS, "array", "(I" + where + "I)V"); // array
    }

    /** Stack: ..., made -> ..., made; {@code helper} is {@code object} or {@code arrays}. */
    public static void made(MethodVisitor mv, MethodPlan plan, String helper, int slot) {
        mv.visitInsn(Opcodes.DUP); // made, made
        allocation(mv, plan, helper, "Ljava/lang/Object;", slot); // made
    }

    /** Stack: ..., made -> ..., made; {@code given} is a local that may hold the same. */
    public static void madeUnless(MethodVisitor mv, MethodPlan plan, int given, int slot) {
        mv.visitInsn(Opcodes.DUP); // made, made
        mv.visitVarInsn(Opcodes.ALOAD, given); // made, made, given
        allocation(mv, plan, "objectUnless", "Ljava/lang/Object;Ljava/lang/Object;", slot); // made
    }

    /** Stack: ..., original, from -> ..., original; {@code from} is a class, its name or null. */
    public static void cloning(MethodVisitor mv, MethodPlan plan, String fromType, int slot) {
        mv.visitInsn(Opcodes.SWAP); // from, original
        mv.visitInsn(Opcodes.DUP_X1); // original, from, original
        mv.visitInsn(Opcodes.SWAP); // original, original, from
        allocation(mv, plan, "cloning", "Ljava/lang/Object;" + fromType, slot); // original
    }

    /** Stack: ..., member -> ..., member. */
    public static void linking(MethodVisitor mv, int pageLocal, int slot) {
        mv.visitInsn(Opcodes.DUP); // member, member
        String where = slot(mv, pageLocal, slot); // member, member, page, slot
        call(mv, COUNTERS, "linking", "(Ljava/lang/Object;" + where + ")V"); // member
    }

    /** Stack: unchanged; a delivery point is entered, {@code method} being its first slot in the page of the class. */
    public static void deliveryBegins(MethodVisitor mv, int method) {
        mv.visitLdcInsn(CLASS_NUMBER); // class
        push(mv, method); // class, method
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, DELIVERIES, "begins", "(II)V", false); // (empty)
    }

    /** Stack: unchanged; a delivery point is left. */
    public static void deliveryEnds(MethodVisitor mv, boolean thrown) {
        push(mv, thrown ? 1 : 0); // thrown
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, DELIVERIES, "ends", "(Z)V", false); // (empty)
    }

    /** Stack: unchanged; a test begins. */
    static void testBegins(MethodVisitor mv, boolean objectless, int method) {
        pushSelf(mv, objectless); // self
        mv.visitLdcInsn(CLASS_NUMBER); // self, class
        push(mv, method); // self, class, method
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, DELIVERIES, "testBegins", "(Ljava/lang/Object;II)V", false); // (empty)
    }

    private static void pushSelf(MethodVisitor mv, boolean objectless) {
        if (objectless) {
            mv.visitInsn(Opcodes.ACONST_NULL);
        } else {
            mv.visitVarInsn(Opcodes.ALOAD, 0);
        }
    }

    /** Stack: unchanged; the test that is about to begin has this name in its source. */
    static void testNamed(MethodVisitor mv, int method, String name) {
        mv.visitLdcInsn(CLASS_NUMBER); // class
        push(mv, method); // class, method
        mv.visitLdcInsn(name); // class, method, name
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, DELIVERIES, "testNamed", "(IILjava/lang/String;)V", false); // (empty)
    }

    /** Stack: unchanged; a test ends. */
    static void testEnds(MethodVisitor mv, boolean thrown) {
        push(mv, thrown ? 1 : 0); // thrown
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, DELIVERIES, "testEnds", "(Z)V", false); // (empty)
    }

    /** Stack: unchanged; a method named by the option {@code inside} is entered. */
    public static void insideBegins(MethodVisitor mv, boolean objectless) {
        pushSelf(mv, objectless); // self
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, INSIDE, "begins", "(Ljava/lang/Object;)V", false); // (empty)
    }

    /** Stack: unchanged; a method named by the option {@code inside} is left. */
    public static void insideEnds(MethodVisitor mv) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, INSIDE, "ends", "()V", false);
    }

    /** Stack: unchanged; reports the first argument of a handler, if that is an object. */
    static void handlerArgument(MethodVisitor mv, int access, String descriptor) {
        if (descriptor.charAt(1) == 'L') {
            mv.visitVarInsn(Opcodes.ALOAD, (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0); // argument
            call(mv, MESSAGES, "argument", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    /** Stack: unchanged. Stops counting; {@code muting} is {@link #COUNTERS} or {@link #FOR_AGENT}. */
    public static void mutes(MethodVisitor mv, String muting) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, muting, "mutes", "()V", false);
    }

    /** Stack: unchanged. Resumes counting. */
    public static void unmutes(MethodVisitor mv, String muting) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, muting, "unmutes", "()V", false);
    }

    /** Calls a method of {@code PostageAllocations} whose leading arguments are on the stack already. */
    private static void allocation(MethodVisitor mv, MethodPlan plan, String name, String leading, int slot) {
        String where = slot(mv, plan.byPath() ? plan.pageLocal() : NO_PAGE, slot); // ..., counters or class, slot
        call(mv, ALLOCATIONS, name, "(" + leading + where + ")V");
    }

    public static void call(MethodVisitor mv, String owner, String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }
}
