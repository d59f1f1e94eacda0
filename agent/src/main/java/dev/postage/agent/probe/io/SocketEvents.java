package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** The calls that create, connect and configure sockets, which they report to {@link PostageSocketTable}. */
final class SocketEvents {
    private static final String TABLE = "dev/postage/agent/boot/PostageSocketTable";
    private static final String EXCHANGES = "dev/postage/agent/boot/PostageExchanges";
    private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";

    /** The call is the JDK's {@code socket0(preferIPv6, stream, ...)}. */
    static final Effect OPEN_INTERNET = new WithOperands() {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.shape().startsWith("(II") && call.descriptor().endsWith(")I");
        }

        @Override
        void after(MetricCode code, Call call) {
            code.visitor().visitInsn(Opcodes.DUP); // descriptor
            code.pushOperand(1); // descriptor, type
            reportToTable(code, "opened", "(II)V"); // (empty)
        }
    };

    /** The call is the JDK's {@code accept(listener, accepted, ...)}, or Netty's, which returns the accepted descriptor. */
    static final Effect ACCEPT = new WithOperands() {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.opcode() == Opcodes.INVOKESTATIC
                    && call.descriptor()
                            .startsWith(call.descriptor().contains(DESCRIPTOR) ? "(" + DESCRIPTOR + DESCRIPTOR : "(I")
                    && call.descriptor().endsWith(")I");
        }

        @Override
        void after(MetricCode code, Call call) {
            if (call.descriptor().contains(DESCRIPTOR)) {
                pushNumber(code, 1); // accepted
                pushNumber(code, 0); // accepted, listener
            } else {
                code.visitor().visitInsn(Opcodes.DUP); // accepted
                code.pushOperand(0); // accepted, listener
            }
            reportToTable(code, "accepted", "(II)V"); // (empty)
        }
    };

    /** The call's last argument is a port, with an address somewhere before it, or the path of a Unix domain socket. */
    static final Effect CONNECT = new WithOperands() {
        @Override
        boolean fits(MetricCode code, Call call) {
            String descriptor = call.descriptor();
            return call.opcode() == Opcodes.INVOKESTATIC
                    && (descriptor.contains(";I)")
                            || descriptor.contains("[BII)")
                            || call.shape().contains("L)"));
        }

        @Override
        void before(MetricCode code, Call call) {
            super.before(code, call);
            Operation.CONNECT.before(code, call);
            Type[] arguments = Type.getArgumentTypes(call.descriptor());
            int last = arguments.length - 1;
            pushDescriptor(code, call); // descriptor
            if (arguments[last].getSort() == Type.INT) {
                // Netty has the scope between the two
                code.pushOperand(last - (arguments[last - 1].getSort() == Type.INT ? 2 : 1)); // descriptor, address
                code.pushOperand(last); // descriptor, address, port
            } else {
                code.visitor().visitInsn(Opcodes.ACONST_NULL);
                code.push(0);
            }
            reportToTable(code, "connects", "(ILjava/lang/Object;I)V"); // (empty)
        }
    };

    /** The call is {@code setIntOption0(fd, convert, level, number, value, ...)} in {@code setSocketOption(fd, family, option, ...)}. */
    static final Effect SET_JDK_OPTION = new WithOperands() {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.shape().startsWith("(LIIII");
        }

        @Override
        void after(MetricCode code, Call call) {
            if (code.descriptor().startsWith("(" + DESCRIPTOR + "Ljava/net/ProtocolFamily;Ljava/net/SocketOption;")) {
                pushDescriptor(code, call); // descriptor
                code.visitor().visitVarInsn(Opcodes.ALOAD, 2); // descriptor, option
                code.pushOperand(4); // descriptor, option, value
                reportToTable(code, "optionSet", "(ILjava/lang/Object;I)V"); // (empty)
            }
        }
    };

    /** The call creates a socket that the table cannot follow. */
    static final Effect OPEN_UNKNOWN = new Effect() {
        @Override
        void before(MetricCode code, Call call) {
            code.push(1);
            code.visitor().visitFieldInsn(Opcodes.PUTSTATIC, TABLE, "incomplete", "Z");
        }
    };

    private SocketEvents() {}

    private static class WithOperands extends Effect {
        @Override
        void before(MetricCode code, Call call) {
            code.saveOperands(call);
        }
    }

    /** The call returns the descriptor of a new socket, which has one of the table's types. */
    static Effect open(int type) {
        return new Effect() {
            @Override
            boolean fits(MetricCode code, Call call) {
                return call.descriptor().endsWith(")I");
            }

            @Override
            void after(MetricCode code, Call call) {
                code.visitor().visitInsn(Opcodes.DUP); // descriptor
                code.push(type); // descriptor, type
                reportToTable(code, "opened", "(II)V"); // (empty)
            }
        };
    }

    /** The call is a static {@code set(descriptor, value)}. */
    static Effect set(String option) {
        return new WithOperands() {
            @Override
            boolean fits(MetricCode code, Call call) {
                return call.shape().startsWith("(II)");
            }

            @Override
            void after(MetricCode code, Call call) {
                code.pushOperand(0); // descriptor
                // a copy, because ASM would cache the hash code in the literal, and so spare the program that work
                code.visitor().visitLdcInsn(String.valueOf(option.toCharArray())); // descriptor, option
                code.pushOperand(1); // descriptor, option, value
                reportToTable(code, "optionSet", "(ILjava/lang/Object;I)V"); // (empty)
            }
        };
    }

    /** Reports where a read of a {@code java.net.Socket} begins. It blocks its caller even if its system calls do not. */
    static void onEntry(String className, MetricCode code) {
        if (className.equals("sun/nio/ch/NioSocketImpl")
                && code.name().equals("implRead")
                && (code.access() & Opcodes.ACC_STATIC) == 0) {
            code.visitor().visitVarInsn(Opcodes.ALOAD, 0); // this
            code.visitor().visitFieldInsn(Opcodes.GETFIELD, className, "fd", DESCRIPTOR); // FileDescriptor
            reportToTable(code, "number", "(Ljava/lang/Object;)I"); // descriptor
            reportToExchanges(code, "blocks", "(I)V"); // (empty)
        }
    }

    /** Stack: ... -> ..., descriptor. Among the saved operands, that is the JDK's last {@code FileDescriptor} or Netty's first int. */
    static void pushDescriptor(MetricCode code, Call call) {
        Type[] arguments = Type.getArgumentTypes(call.descriptor());
        int receivers = call.opcode() == Opcodes.INVOKESTATIC ? 0 : 1;
        for (int i = arguments.length - 1; i >= 0; i--) {
            if (arguments[i].getDescriptor().equals(DESCRIPTOR)) {
                pushNumber(code, receivers + i);
                return;
            }
        }
        if (receivers == 0 && call.descriptor().startsWith("(I")) {
            code.pushOperand(0);
        } else {
            code.push(-1);
        }
    }

    private static void pushNumber(MetricCode code, int operand) {
        code.pushOperand(operand);
        reportToTable(code, "number", "(Ljava/lang/Object;)I");
    }

    static void reportToExchanges(MetricCode code, String method, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, EXCHANGES, method, descriptor, false);
    }

    private static void reportToTable(MetricCode code, String method, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, TABLE, method, descriptor, false);
    }
}
