package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import net.bytebuddy.jar.asm.Opcodes;

/** A method of {@code PostageIntrinsics} with its arguments, which computes the bytes that a call has processed. */
final class Formula {
    /** The call's result, which must fit an int. Only valid as the first argument, or as the second after an int. */
    static final Argument RESULT = new Result();

    private static final String INTRINSICS = "dev/postage/agent/boot/PostageIntrinsics";

    private final String method;
    private final String descriptor;
    private final Argument[] arguments;

    Formula(String method, String descriptor, Argument... arguments) {
        this.method = method;
        this.descriptor = descriptor;
        this.arguments = arguments;
    }

    /** An operand of the call, from 0. The receiver, if there is one, comes first. */
    static Argument operand(int index) {
        return new Operand(index);
    }

    /** A field of an operand, whose class must be both the caller's and the callee's. */
    static Argument field(int operand, String name, String descriptor) {
        return new Field(operand, name, descriptor);
    }

    static Argument constant(int value) {
        return new Constant(value);
    }

    /** Stack: ..., result -> ..., result, long. The call's operands must have been saved. */
    void push(MetricCode code, Call call) {
        for (int i = 0; i < arguments.length; i++) {
            arguments[i].push(code, call, i);
        }
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, INTRINSICS, method, descriptor, false);
    }

    /** A value that takes one slot of the stack. */
    interface Argument {
        void push(MetricCode code, Call call, int position);
    }

    private static final class Result implements Argument {
        @Override
        public void push(MetricCode code, Call call, int position) {
            if (position == 0) {
                code.visitor().visitInsn(Opcodes.DUP); // result, result
            } else {
                code.visitor().visitInsn(Opcodes.DUP2); // result, first, result, first
                code.visitor().visitInsn(Opcodes.POP); // result, first, result
            }
        }
    }

    private record Operand(int index) implements Argument {
        @Override
        public void push(MetricCode code, Call call, int position) {
            code.pushOperand(index);
        }
    }

    private record Field(int operand, String name, String descriptor) implements Argument {
        @Override
        public void push(MetricCode code, Call call, int position) {
            code.pushOperand(operand);
            code.visitor().visitFieldInsn(Opcodes.GETFIELD, call.owner(), name, descriptor);
        }
    }

    private record Constant(int value) implements Argument {
        @Override
        public void push(MetricCode code, Call call, int position) {
            code.push(value);
        }
    }
}
