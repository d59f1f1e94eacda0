package dev.postage.agent.counts;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/** Writes the framing of a counts file: its header, the type and length of each block, and the checksum. */
final class BlockFile {
    private final OutputStream out;
    private final CRC32 checksum = new CRC32();
    private final BlockOutput payload = new BlockOutput();

    BlockFile(OutputStream out) {
        this.out = out;
    }

    /** Collects the payload of the next block. It is the same object for all blocks. */
    BlockOutput payload() {
        return payload;
    }

    void begin() throws IOException {
        emit(CountsFormat.magic(), CountsFormat.MAGIC_LENGTH);
        emit(new byte[] {CountsFormat.VERSION >> 8, CountsFormat.VERSION}, CountsFormat.VERSION_LENGTH);
    }

    /** Writes the extra metrics of the block before, unless there are none. */
    void extraCounts(Map<Integer, List<MetricCount>> rows, int metrics) throws IOException {
        if (!rows.isEmpty()) {
            ExtraCounts.write(rows, metrics, payload);
            block(CountsFormat.EXTRA_COUNTS);
        }
    }

    /** Writes the collected payload as a block, and clears it. */
    void block(int type) throws IOException {
        head(type, payload.length());
        emit(payload.octets(), payload.length());
        payload.clear();
    }

    void end() throws IOException {
        head(CountsFormat.END, CountsFormat.CHECKSUM_LENGTH);
        int sum = (int) checksum.getValue();
        emit(new byte[] {(byte) (sum >> 24), (byte) (sum >> 16), (byte) (sum >> 8), (byte) sum}, 4);
    }

    private void head(int type, int length) throws IOException {
        BlockOutput head = new BlockOutput();
        head.octet(type);
        head.number(length);
        emit(head.octets(), head.length());
    }

    private void emit(byte[] octets, int length) throws IOException {
        checksum.update(octets, 0, length);
        out.write(octets, 0, length);
    }
}
