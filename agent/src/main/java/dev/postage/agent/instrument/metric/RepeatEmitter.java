package dev.postage.agent.instrument.metric;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.library.CallEffects;
import dev.postage.agent.library.Scaffolding;
import dev.postage.agent.library.request.Call;
import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Makes one method of the user's code report its calls and its side effects to {@code PostageRepeats}. */
public final class RepeatEmitter implements MetricEmitter {
    private static final String RUNTIME = "dev/postage/agent/boot/PostageRepeats";
    private static final String WATCHER = Type.getObjectType(RUNTIME).getDescriptor();
    private static final String OBJECT = "Ljava/lang/Object;";

    // the kinds of change, as in that class
    private static final int EFFECT = 1;
    private static final int BARRIER = 2;
    private static final int STORE = 3;
    private static final int LOCK = 4;

    private final MethodPlan plan;
    private final Numbers numbers;
    private final boolean watchesCalls;
    private final int method;
    private int watchedCall;

    /** How many values on top of the stack come from constants and fields alone. */
    private int fixedValues;

    private int fixedBeforeInstruction;

    /** One bit for each of those values, the topmost lowest: whether it depends on {@code this} or a variable. */
    private long fromThis;

    /** One bit for each local variable that has been given such a value. */
    private long fixedLocals;

    /** One bit for each object that is being created, the innermost lowest: whether it stays on the stack. */
    private long duplicated;

    private int previousOpcode;

    /** Numbers the methods and calls of a class. */
    public static final class Numbers {
        private final Map<String, Integer> known = new HashMap<>();

        private int of(String name) {
            known.putIfAbsent(name, known.size());
            return known.get(name);
        }
    }

    /** @param watchesCalls false to report only what the method does to static state */
    public RepeatEmitter(MethodPlan plan, Numbers numbers, boolean watchesCalls) {
        this.plan = plan;
        this.numbers = numbers;
        this.watchesCalls = watchesCalls;
        this.method = numbers.of(plan.name() + plan.descriptor());
    }

    /**
     * Whether the method reports its entry. Without a meter, nothing would report that a constructor's call of
     * {@code super} has thrown.
     */
    private boolean reportsEntry() {
        return watchesCalls
                && (plan.facts().calls > 0 || !plan.facts().singlePath())
                && !(plan.constructor() && plan.byPath());
    }

    @Override
    public void onEntry(MetricCode code) {
        if (reportsEntry()) {
            MethodVisitor mv = code.visitor();
            identify(mv, method, "enters", "(II)" + WATCHER); // watcher
            int local = (plan.access() & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
            for (Type parameter : Type.getArgumentTypes(plan.descriptor())) {
                mv.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), local); // watcher, argument
                operand(mv, parameter); // watcher
                local += parameter.getSize();
            }
            CounterCalls.call(mv, RUNTIME, "ready", "(" + WATCHER + ")V"); // (empty)
        }
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        if (reportsEntry()) {
            identify(code.visitor(), method, "leaves", "(II)V");
        }
    }

    @Override
    public void beforeInstruction(MetricCode code, int opcode) {
        fixedBeforeInstruction = fixedValues;
        duplicated = opcode == Opcodes.NEW
                ? duplicated << 1
                : duplicated | (opcode == Opcodes.DUP && previousOpcode == Opcodes.NEW ? 1 : 0);
        previousOpcode = opcode;
        if (opcode <= Opcodes.LDC || opcode == Opcodes.GETSTATIC || opcode == Opcodes.NEW) {
            pushFixed(false);
        } else if (opcode == Opcodes.DUP && fixedValues > 0) {
            pushFixed((fromThis & 1) != 0);
        } else if (opcode == Opcodes.AASTORE) {
            var unused = takeOperands("<init>", "V", 3);
        } else if (opcode != Opcodes.GETFIELD
                && opcode != Opcodes.CHECKCAST
                && opcode != Opcodes.ANEWARRAY
                && (opcode < Opcodes.INVOKEVIRTUAL || opcode > Opcodes.INVOKEDYNAMIC)) {
            fixedValues = 0;
        }
        if (watchesCalls && opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE && opcode != Opcodes.AASTORE) {
            // most arrays of objects only hold varargs
            changes(code, STORE);
        } else if (watchesCalls && opcode == Opcodes.MONITORENTER) {
            changes(code, LOCK);
        }
    }

    @Override
    public void variable(int opcode, int index) {
        long bit = index < Long.SIZE ? 1L << index : 0;
        int parameters = (Type.getArgumentsAndReturnSizes(plan.descriptor()) >> 2) - (plan.isThis(0) ? 0 : 1);
        if (opcode == Opcodes.ASTORE) {
            fixedLocals = fixedBeforeInstruction > 0 && index >= parameters ? fixedLocals | bit : fixedLocals & ~bit;
        } else if (opcode == Opcodes.ALOAD && (plan.isThis(index) || (fixedLocals & bit) != 0)) {
            fixedValues = fixedBeforeInstruction;
            pushFixed(true);
        }
    }

    private void pushFixed(boolean dependsOnThis) {
        fixedValues++;
        fromThis = fromThis << 1 | (dependsOnThis ? 1 : 0);
    }

    @Override
    public void after(MetricCode code, int opcode, String descriptor) {
        if (opcode == Opcodes.INVOKEDYNAMIC) {
            var unused = takeOperands("", descriptor, Type.getArgumentTypes(descriptor).length);
        } else if (opcode == Opcodes.PUTSTATIC) {
            changes(code, EFFECT);
        } else if (opcode == Opcodes.PUTFIELD && watchesCalls && !plan.constructor()) {
            changes(code, STORE);
        } else if (opcode == Opcodes.GETSTATIC && (watchesCalls || descriptor.length() > 1)) {
            Type type = Type.getType(descriptor);
            code.visitor().visitInsn(type.getSize() == 1 ? Opcodes.DUP : Opcodes.DUP2); // value, value
            CounterCalls.call(
                    code.visitor(), RUNTIME, "readsStatic", "(" + widen(code.visitor(), type) + ")V"); // value
        }
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        boolean isStatic = call.opcode() == Opcodes.INVOKESTATIC;
        int traits = takeOperands(
                call.name(), call.descriptor(), Type.getArgumentTypes(call.descriptor()).length + (isStatic ? 0 : 1));
        if (isWatched(call)) {
            boolean opens = CallEffects.opens(call.owner(), call.name())
                    || ((traits & RepeatedCall.FIXED) != 0 && CallEffects.readsFile(call.owner(), call.name()));
            boolean logs = Scaffolding.logs(call.owner(), call.name());
            boolean global = isStatic && CallEffects.mayUseLibraryState(call.owner(), call.name());
            traits |= global ? RepeatedCall.GLOBAL : 0;
            watch(code, call, traits | (opens ? RepeatedCall.OPENS : 0) | (logs ? RepeatedCall.LOGS : 0));
        }
        if (isStatic && call.owner().equals(plan.className())) {
            // the callee reports what it really does, whatever its name
            return;
        }
        if (CallEffects.isBarrier(call.owner(), call.name())) {
            changes(code, BARRIER);
        } else if (CallEffects.hasHiddenEffect(call.owner(), call.name(), isStatic)) {
            changes(code, EFFECT);
        } else if (watchesCalls && CallEffects.overwrites(call.name())) {
            changes(code, STORE);
        } else if (watchesCalls && call.name().equals("lock")) {
            changes(code, LOCK);
        }
    }

    /** Returns the call's traits. */
    private int takeOperands(String name, String descriptor, int operands) {
        boolean fixed = fixedValues >= operands;
        boolean ofThis = (fromThis & (1L << operands) - 1) != 0;
        boolean isVoid = descriptor.endsWith("V");
        fixedValues = fixed ? fixedValues - operands : 0;
        fromThis >>>= operands;
        if (fixed && !isVoid) {
            pushFixed(ofThis);
        } else if (name.equals("<init>") && ofThis) {
            fromThis |= 1;
        }
        return (fixed ? RepeatedCall.FIXED : 0)
                | (ofThis ? RepeatedCall.OF_THIS : 0)
                | (isVoid && !name.equals("<init>") ? RepeatedCall.VOID : 0);
    }

    private boolean isWatched(Call call) {
        return watchesCalls
                && plan.site.isPresent()
                && !call.initialisesThis()
                && (!call.name().equals("<init>")
                        || ((duplicated & 1) != 0 && !call.descriptor().startsWith("()")))
                && !CallEffects.isPlumbing(call.owner(), call.name());
    }

    private void watch(MetricCode code, Call call, int traits) {
        MethodVisitor mv = code.visitor();
        // an object cannot be passed on before its constructor has run
        boolean hasReceiver =
                call.opcode() != Opcodes.INVOKESTATIC && !call.name().equals("<init>");
        code.saveOperands(hasReceiver ? call : new Call(Opcodes.INVOKESTATIC, "", "", call.descriptor(), false));
        String name = InclusiveCost.join(
                plan.className(), plan.name(), plan.site.orElseThrow().appendTo(call.descriptor()));
        watchedCall = numbers.of(name + traits);
        CounterCalls.slot(mv, CounterCalls.NO_PAGE, watchedCall); // class, number
        mv.visitLdcInsn(name);
        code.push(traits | (hasReceiver ? RepeatedCall.RECEIVER : 0)); // class, number, name, traits
        CounterCalls.call(mv, RUNTIME, "calls", "(IILjava/lang/String;I)" + WATCHER); // watcher
        int index = 0;
        for (Type type : Type.getArgumentTypes(
                "(" + (hasReceiver ? OBJECT : "") + call.descriptor().substring(1))) {
            code.pushOperand(index++); // watcher, operand
            operand(mv, type); // watcher
        }
        CounterCalls.call(mv, RUNTIME, "ready", "(" + WATCHER + ")V"); // (empty)
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (isWatched(call)) {
            MethodVisitor mv = code.visitor();
            Type result = call.name().equals("<init>") ? Type.getType(OBJECT) : Type.getReturnType(call.descriptor());
            mv.visitInsn(result.getSize() == 0 ? Opcodes.ICONST_0 : result.getSize() == 1 ? Opcodes.DUP : Opcodes.DUP2);
            identify(mv, watchedCall, "returned", "(" + widen(mv, result) + "II)V");
        }
        duplicated >>>= call.name().equals("<init>") && !call.initialisesThis() ? 1 : 0;
    }

    /** Reports a call that sets a parameter of a prepared statement, in any class. */
    public static void parameter(MetricCode code, Call call) {
        MethodVisitor mv = code.visitor();
        Type value = Type.getArgumentTypes(call.descriptor())[1];
        code.saveOperands(call);
        code.pushOperand(0);
        code.pushOperand(1); // statement, index
        if (value.getSort() < Type.ARRAY) {
            mv.visitInsn(Opcodes.ACONST_NULL);
        }
        code.pushOperand(2);
        if (widen(mv, value).equals(OBJECT)) {
            mv.visitInsn(Opcodes.LCONST_0); // statement, index, object, number
        }
        CounterCalls.call(mv, RUNTIME, "parameter", "(" + OBJECT + "I" + OBJECT + "J)V"); // (empty)
    }

    private static void operand(MethodVisitor mv, Type type) {
        CounterCalls.call(mv, RUNTIME, "operand", "(" + WATCHER + widen(mv, type) + ")" + WATCHER);
    }

    /** Turns a primitive on the stack into a {@code long}, and returns the descriptor under which it is passed. */
    private static String widen(MethodVisitor mv, Type type) {
        if (type.getSort() <= Type.FLOAT) {
            mv.visitInsn(type.getSort() == Type.FLOAT ? Opcodes.F2D : Opcodes.I2L);
        }
        if (type.getSort() == Type.FLOAT || type.getSort() == Type.DOUBLE) {
            CounterCalls.call(mv, RUNTIME, "bits", "(D)J");
        }
        return type.getSort() < Type.ARRAY ? "J" : OBJECT;
    }

    private static void changes(MetricCode code, int kind) {
        code.push(kind);
        CounterCalls.call(code.visitor(), RUNTIME, "changes", "(I)V");
    }

    private static void identify(MethodVisitor mv, int number, String callback, String descriptor) {
        CounterCalls.slot(mv, CounterCalls.NO_PAGE, number);
        CounterCalls.call(mv, RUNTIME, callback, descriptor);
    }
}
