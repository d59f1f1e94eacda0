package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** How to find out, after a call, how many bytes it moved and in how many system calls. Negative amounts count as 0. */
enum Amount {
    /** The call returns the bytes, or a negative error code. */
    RESULT(false) {
        @Override
        void pushBytes(MetricCode code, Call call) {
            pushResult(code, call);
        }
    },

    /** The call returns the bytes of a datagram, which is sent even if it is empty. */
    DATAGRAM(false) {
        @Override
        void pushBytes(MetricCode code, Call call) {
            pushResult(code, call);
        }

        @Override
        void pushCalls(MetricCode code, Call call) {
            pushOneUnlessNegative(code, call);
        }
    },

    /** The call writes one byte or throws. */
    ONE_BYTE(false) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return true;
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            code.visitor().visitInsn(Opcodes.LCONST_1);
        }
    },

    /** The call returns the byte that it read, or -1. */
    BYTE_OR_END(false) {
        @Override
        void pushBytes(MetricCode code, Call call) {
            pushOneUnlessNegative(code, call);
        }
    },

    /** The call receives a file descriptor along with one byte, and returns the descriptor. */
    DESCRIPTOR(false) {
        @Override
        void pushBytes(MetricCode code, Call call) {
            pushResult(code, call);
            BootCalls.call(code, "once", "(J)J");
        }
    },

    /** The call is {@code stream.write(array, offset, length, ...)}, which writes everything or throws. */
    LENGTH(true) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.shape().startsWith("(LLII");
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            code.pushOperand(3);
            code.visitor().visitInsn(Opcodes.I2L);
        }
    },

    /** The call is {@code socketWrite0(fd, array, offset, length)} of JDK 17's old sockets, which writes from a buffer of its own. */
    BUFFERED_LENGTH(true) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.shape().startsWith("(LLLII");
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            code.pushOperand(4);
            code.visitor().visitInsn(Opcodes.I2L);
        }

        @Override
        void pushCalls(MetricCode code, Call call) {
            pushBytes(code, call);
            code.visitor().visitLdcInsn(OLD_SOCKET_BUFFER_BYTES);
            BootCalls.call(code, "chunks", "(JI)J");
        }
    },

    /** The call has the kernel copy a whole file, and returns nothing or a status. */
    COPIED_FILE(false) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return hasAttributes(code)
                    && (call.descriptor().endsWith(")V") || call.descriptor().endsWith(")I"));
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            if (call.descriptor().endsWith("V")) {
                pushCopiedSize(code);
            } else {
                code.visitor().visitInsn(Opcodes.DUP); // status
                pushCopiedSize(code); // status, size
                BootCalls.call(code, "onSuccess", "(IJ)J"); // bytes
            }
        }
    },

    /** The call is {@code bufferedCopy(to, from, buffer, bufferSize, ...)}, which copies a whole file. */
    BUFFERED_FILE(true) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return hasAttributes(code) && call.shape().contains("IJ)");
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            pushCopiedSize(code);
        }

        @Override
        void pushCalls(MetricCode code, Call call) {
            pushCopiedSize(code);
            code.pushOperand(operands(call) - 2);
            BootCalls.call(code, "chunks", "(JI)J");
        }
    },

    /** The call returns Netty's address of a datagram's sender, which also holds the bytes; or null. */
    SENDER(false) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.descriptor().endsWith(";");
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            code.visitor().visitInsn(Opcodes.DUP);
            BootCalls.call(code, "receivedFrom", "(Ljava/lang/Object;)J");
        }
    },

    /** The call is Netty's {@code sendmmsg} or {@code recvmmsg(..., packets, first, number)}, and returns how many it moved. */
    PACKETS(true) {
        @Override
        boolean fits(MetricCode code, Call call) {
            return call.descriptor().contains("[L") && call.descriptor().endsWith(";II)I");
        }

        @Override
        void pushBytes(MetricCode code, Call call) {
            code.visitor().visitInsn(Opcodes.DUP); // number
            code.pushOperand(operands(call) - 3); // number, packets
            code.pushOperand(operands(call) - 2); // number, packets, first
            code.push(call.name().startsWith("send") ? 1 : 0); // number, packets, first, sent
            BootCalls.call(code, "datagrams", "(I[Ljava/lang/Object;IZ)J"); // bytes
        }

        @Override
        void pushCalls(MetricCode code, Call call) {
            RESULT.pushCalls(code, call);
        }
    };

    /** {@code MAX_HEAP_BUFFER_LEN} in the native code of a 64-bit JDK. */
    private static final int OLD_SOCKET_BUFFER_BYTES = 128 * 1024;

    /** Whether the call's operands must be saved before it. */
    final boolean needsOperands;

    Amount(boolean needsOperands) {
        this.needsOperands = needsOperands;
    }

    /** Whether the call and its caller have the operands and the result from which the amount is read. */
    boolean fits(MetricCode code, Call call) {
        return call.descriptor().endsWith(")I") || call.descriptor().endsWith(")J");
    }

    /** Stack: ..., result if any -> ..., result if any, bytes as a long. */
    abstract void pushBytes(MetricCode code, Call call);

    /** Stack: ..., result if any -> ..., result if any, system calls as a long. */
    void pushCalls(MetricCode code, Call call) {
        pushBytes(code, call);
        BootCalls.call(code, "once", "(J)J");
    }

    private static void pushResult(MetricCode code, Call call) {
        if (call.descriptor().endsWith("J")) {
            code.visitor().visitInsn(Opcodes.DUP2);
        } else {
            code.visitor().visitInsn(Opcodes.DUP);
            code.visitor().visitInsn(Opcodes.I2L);
        }
    }

    private static void pushOneUnlessNegative(MetricCode code, Call call) {
        pushResult(code, call); // result
        code.visitor().visitInsn(Opcodes.LCONST_1); // result, 1
        code.visitor().visitInsn(Opcodes.LADD); // result + 1
        BootCalls.call(code, "once", "(J)J"); // 0 or 1
    }

    /**
     * Pushes the size of the source file. The native method does not say how much it copied. Its caller is
     * {@code copyFile(source, attributes, ...)}.
     */
    private static void pushCopiedSize(MetricCode code) {
        code.visitor().visitVarInsn(Opcodes.ALOAD, (code.access() & Opcodes.ACC_STATIC) == 0 ? 2 : 1);
        BootCalls.call(code, "fileSize", "(Ljava/lang/Object;)J");
    }

    private static boolean hasAttributes(MetricCode code) {
        return code.descriptor().startsWith("(Lsun/nio/fs/UnixPath;Lsun/nio/fs/UnixFileAttributes;");
    }

    private static int operands(Call call) {
        return Type.getArgumentTypes(call.descriptor()).length + (call.opcode() == Opcodes.INVOKESTATIC ? 0 : 1);
    }
}
