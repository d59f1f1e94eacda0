package dev.postage.agent.counts;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What each steady message of one JVM has cost. Its file lives only as long as one run, so the format has no version.
 *
 * @param kinds for each message, the binary name of the class of the handler's argument; empty if it had none
 * @param columns for each metric that any message has, by label, its value for each message
 * @param loop the number of the guessed loop whose iterations these are; -1 if the handler was named
 * @param place where that loop is: its class's internal name, its method, that method's descriptor and the offset of
 *     its head, or 0 for the method's entry, with dots between them. It is empty if the handler was named
 */
public record MessageLog(List<String> kinds, Map<String, long[]> columns, int loop, String place) {
    /** The label of the column that says how many classes each message was the first to use. */
    public static final String FIRST_USES = "first.uses";

    public void write(Path file) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new FileOutputStream(file.toFile()))) {
            // in one piece each, because the JDK's streams are instrumented and slow
            out.writeInt(loop);
            out.writeUTF(place);
            out.writeInt(kinds.size());
            byte[] names = String.join("\n", kinds).getBytes(StandardCharsets.UTF_8);
            out.writeInt(names.length);
            out.write(names);
            out.writeInt(columns.size());
            for (Map.Entry<String, long[]> column : columns.entrySet()) {
                out.writeUTF(column.getKey());
                out.write(bigEndian(column.getValue()));
            }
        }
    }

    private static byte[] bigEndian(long[] values) {
        byte[] bytes = new byte[Long.BYTES * values.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (values[i / Long.BYTES] >>> (Long.SIZE - Byte.SIZE * (i % Long.BYTES + 1)));
        }
        return bytes;
    }

    public static MessageLog read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            int loop = in.readInt();
            String place = in.readUTF();
            int messages = in.readInt();
            String names = new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
            Map<String, long[]> columns = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                long[] values = new long[messages];
                columns.put(in.readUTF(), values);
                for (int i = 0; i < messages; i++) {
                    values[i] = in.readLong();
                }
            }
            return new MessageLog(List.of(names.split("\n", -1)), columns, loop, place);
        }
    }
}
