package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.MetricCode;
import dev.postage.agent.instrument.MetricEmitter.Call;
import dev.postage.agent.sites.BuiltInMetric;

/** A call that counts once, whether or not it succeeds. */
final class Operation extends Effect {
    static final Operation CONNECT = new Operation(BuiltInMetric.SOCKET_CONNECTIONS, "");
    static final Operation SYNC = new Operation(BuiltInMetric.FILE_SYNCS, "");

    static final Operation OPEN = onFile("open");
    static final Operation CLOSE = onFile("close");
    static final Operation CREATE = onFile("create");
    static final Operation STAT = onFile("stat");
    static final Operation SEEK = onFile("seek");
    static final Operation TRUNCATE = onFile("truncate");
    static final Operation LIST = onFile("list");
    static final Operation MKDIR = onFile("mkdir");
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

    private Operation(BuiltInMetric metric, String item) {
        this.metric = metric;
        this.item = item;
    }

    private static Operation onFile(String item) {
        return new Operation(BuiltInMetric.FILE_OPERATIONS, item);
    }

    @Override
    void before(MetricCode code, Call call) {
        code.increment(metric, item);
    }
}
