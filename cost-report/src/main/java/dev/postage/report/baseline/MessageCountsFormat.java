package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.runs.MessageCounts;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Writes the costs of single messages as one word. That is Base64 of a zlib stream with the number of messages, the
 * number of metrics, and for each of those its label and a 64-bit value for each message, as {@code DataOutput} writes
 * them.
 */
public final class MessageCountsFormat {
    private static final int MAX_METRICS = 100;

    private MessageCountsFormat() {}

    public static String format(MessageCounts counts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
            out.writeInt(counts.size());
            out.writeInt(counts.labels().size());
            for (String label : counts.labels()) {
                out.writeUTF(label);
                for (int message = 0; message < counts.size(); message++) {
                    out.writeLong(counts.of(label, message));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /**
     * Reads the next field of a line.
     *
     * @throws SyntaxException if it is damaged
     */
    public static MessageCounts parse(Fields fields) {
        try {
            return read(Base64.getDecoder().decode(fields.word()));
        } catch (IOException | IllegalArgumentException _) {
            throw fields.damaged("the costs of the single messages are damaged");
        }
    }

    private static MessageCounts read(byte[] bytes) throws IOException {
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes))))) {
            int size = in.readInt();
            int metrics = in.readInt();
            if (size < 1 || size > MessageCounts.MAX_MESSAGES || metrics > MAX_METRICS) {
                throw new IOException("out of range");
            }
            Map<String, long[]> columns = new TreeMap<>();
            for (int left = metrics; left > 0; left--) {
                long[] values = new long[size];
                columns.put(in.readUTF(), values);
                for (int message = 0; message < size; message++) {
                    values[message] = in.readLong();
                }
            }
            // the checksum is only verified at the end
            if (in.read() >= 0) {
                throw new IOException("too long");
            }
            return new MessageCounts(size, columns);
        }
    }
}
