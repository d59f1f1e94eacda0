package dev.postage.agent.counts;

import java.io.IOException;
import java.util.List;

/** Writes the blocks of a snapshot, which {@link SnapshotReader} reads. */
final class SnapshotWriter {
    private final BlockFile file;
    private final BlockOutput payload;

    SnapshotWriter(BlockFile file) {
        this.file = file;
        this.payload = file.payload();
    }

    /** @param metrics how many extra metrics the file has */
    void write(Snapshot snapshot, int metrics) throws IOException {
        snapshot(snapshot);
        file.extraCounts(ExtraCounts.of(snapshot), metrics);
        items(snapshot);
    }

    private void snapshot(Snapshot snapshot) throws IOException {
        payload.octet(snapshot.mark().kind().code());
        payload.number(snapshot.mark().delivery());
        List<ThreadCounts> threads = snapshot.threads();
        payload.number(threads.size());
        for (int i = 0; i < threads.size(); i++) {
            thread(threads.get(i));
        }
        file.block(CountsFormat.SNAPSHOT);
        if (snapshot.handovers().any()) {
            payload.number(snapshot.handovers().tasks());
            payload.number(snapshot.handovers().dispatches());
            file.block(CountsFormat.HANDOVERS);
        }
    }

    private void items(Snapshot snapshot) throws IOException {
        if (ItemCounts.any(snapshot)) {
            ItemCounts.write(snapshot, payload);
            file.block(CountsFormat.ITEMS);
        }
    }

    private void thread(ThreadCounts thread) {
        payload.name(thread.name());
        payload.number(thread.instructions());
        payload.number(thread.blocks());
        payload.number(thread.bytes());
        if (thread.vmBytes() == ThreadCounts.VM_BYTES_UNKNOWN) {
            payload.octet(0);
        } else {
            payload.octet(1);
            payload.signed(thread.vmBytes());
        }
        methodCounts(thread.methods());
        typeCounts(thread.types());
    }

    private void methodCounts(List<MethodCounts> methods) {
        payload.number(methods.size());
        int before = -1;
        for (MethodCounts counts : methods.toArray(new MethodCounts[0])) {
            before = payload.step(before, counts.method());
            payload.number(counts.instructions());
            payload.number(counts.blocks());
            payload.number(counts.bytes());
        }
    }

    private void typeCounts(List<TypeCounts> types) {
        payload.number(types.size());
        int before = -1;
        for (int i = 0; i < types.size(); i++) {
            TypeCounts counts = types.get(i);
            before = payload.step(before, counts.type());
            payload.number(counts.blocks());
            payload.number(counts.bytes());
        }
    }
}
