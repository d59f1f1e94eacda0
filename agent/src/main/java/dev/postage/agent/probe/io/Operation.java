package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.Opcodes;

/** A system call that counts whether or not it succeeds, and those that its native method makes next if it does. */
final class Operation extends Effect {
    static final Operation CONNECT = new Operation(BuiltInMetric.SOCKET_CONNECTIONS, "");
    static final Operation SYNC = new Operation(BuiltInMetric.FILE_SYNCS, "");

    static final Operation OPEN = onFile("open");
    static final Operation CLOSE = onFile("close");
    static final Operation STAT = onFile("stat");
    static final Operation SEEK = onFile("seek");
    static final Operation TRUNCATE = onFile("truncate");
    static final Operation LIST = onFile("list");
    static final Operation MKDIR = onFile("mkdir");
    static final Operation MKNOD = onFile("mknod");
    static final Operation RENAME = onFile("rename");
    static final Operation DELETE = onFile("delete");
    static final Operation LINK = onFile("link");
    static final Operation READLINK = onFile("readlink");
    static final Operation REALPATH = onFile("realpath");
    static final Operation SETATTR = onFile("setattr");
    static final Operation XATTR = onFile("xattr");
    static final Operation LOCK = onFile("lock");
    static final Operation UNLOCK = onFile("unlock");
    static final Operation MMAP = onFile("mmap");
    static final Operation MUNMAP = onFile("munmap");

    private final BuiltInMetric metric;
    private final String item;
    private final Operation[] next;

    private Operation(BuiltInMetric metric, String item, Operation... next) {
        this.metric = metric;
        this.item = item;
        this.next = next;
    }

    private static Operation onFile(String item) {
        return new Operation(BuiltInMetric.FILE_OPERATIONS, item);
    }

    /** This operation, followed by others unless the native method throws or returns false. */
    Operation then(Operation... others) {
        return new Operation(metric, item, others);
    }

    @Override
    void before(MetricCode code, Call call) {
        code.push(1);
        countIf(code);
    }

    @Override
    void after(MetricCode code, Call call) {
        for (Operation operation : next) {
            code.visitor().visitInsn(call.descriptor().endsWith(")Z") ? Opcodes.DUP : Opcodes.ICONST_1);
            operation.countIf(code);
        }
    }

    /** Stack: ..., condition -> ... */
    private void countIf(MetricCode code) {
        code.pushCounter(metric, item); // condition, counters, slot
        BootCalls.call(code, "countIf", "(Z[JI)V"); // (empty)
    }

    /**
     * {@code RandomAccessFile.open0(name, mode)}, in a JDK that checks for a directory only if the file is opened
     * read-only.
     */
    static final class OpenByMode extends Effect {
        private static final int READ_ONLY = 1;

        @Override
        void before(MetricCode code, Call call) {
            code.saveOperands(call);
            OPEN.before(code, call);
        }

        @Override
        void after(MetricCode code, Call call) {
            if (call.is("open0", "(LLI)V")) {
                code.pushOperand(2); // mode
                code.push(READ_ONLY); // mode, mask
                code.visitor().visitInsn(Opcodes.IAND); // read-only
                STAT.countIf(code); // (empty)
            }
        }
    }
}
