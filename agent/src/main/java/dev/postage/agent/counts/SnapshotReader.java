package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/** Reads a snapshot block, and checks every index in it. */
final class SnapshotReader {
    private final BlockInput payload;
    private final int methodNames;
    private final int typeNames;

    SnapshotReader(BlockInput payload, int methodNames, int typeNames) {
        this.payload = payload;
        this.methodNames = methodNames;
        this.typeNames = typeNames;
    }

    Snapshot snapshot() throws CountsFormatException {
        Mark mark = new Mark(kind(), payload.number("the delivery of a mark"));
        int count = payload.count("threads", 7);
        List<ThreadCounts> threads = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            threads.add(thread());
        }
        return new Snapshot(mark, threads);
    }

    private Mark.Kind kind() throws CountsFormatException {
        int start = payload.position();
        int code = payload.octet("the kind of a mark");
        for (Mark.Kind kind : Mark.Kind.values()) {
            if (kind.code() == code) {
                return kind;
            }
        }
        throw new CountsFormatException(start, "unknown kind of mark " + code);
    }

    private ThreadCounts thread() throws CountsFormatException {
        return new ThreadCounts(
                payload.text("a thread name"),
                payload.number("instructions"),
                payload.number("blocks"),
                payload.number("bytes"),
                vmBytes(),
                methods(),
                types());
    }

    private long vmBytes() throws CountsFormatException {
        int start = payload.position();
        int known = payload.octet("whether VM bytes are known");
        if (known > 1) {
            throw new CountsFormatException(start, "the flag before the VM bytes must be 0 or 1, but is " + known);
        }
        return known == 0 ? ThreadCounts.VM_BYTES_UNKNOWN : payload.signed("VM bytes");
    }

    private List<MethodCounts> methods() throws CountsFormatException {
        int count = payload.count("methods of a thread", 4);
        List<MethodCounts> methods = new ArrayList<>(count);
        int index = -1;
        for (int i = 0; i < count; i++) {
            index = payload.nextIndex(index, methodNames, "method", "the step to the next method");
            methods.add(new MethodCounts(
                    index, payload.number("instructions"), payload.number("blocks"), payload.number("bytes")));
        }
        return methods;
    }

    private List<TypeCounts> types() throws CountsFormatException {
        int count = payload.count("types of a thread", 3);
        List<TypeCounts> types = new ArrayList<>(count);
        int index = -1;
        for (int i = 0; i < count; i++) {
            index = payload.nextIndex(index, typeNames, "type", "the step to the next type");
            types.add(new TypeCounts(index, payload.number("blocks"), payload.number("bytes")));
        }
        return types;
    }
}
