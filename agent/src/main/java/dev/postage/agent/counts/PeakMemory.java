package dev.postage.agent.counts;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The most that one message had alive of what it allocated. Its file lives only as long as one run, so the format has
 * no version.
 *
 * @param problem why nothing was measured, as sentences; otherwise empty
 * @param error by how many bytes the peak may be higher, between the moments at which it was measured
 * @param allocated all bytes that the message allocated
 * @param lines estimates of who allocated the live bytes
 * @param largest of the steady messages that were not watched, the one that allocated most
 */
public record PeakMemory(String problem, long bytes, long error, long allocated, List<Line> lines, Message largest) {
    /** The problem if the agent has not seen a whole message. */
    public static final String NO_MESSAGE =
            "Postage could not tell where one message begins and ends. Name a method that"
                    + " lasts until the whole message is handled, with --delivery or 'delivery'.";

    /**
     * A line of the program's own code, and what it has allocated itself or through libraries.
     *
     * @param className a binary name; empty for the bytes that belong to no line
     */
    public record Line(String className, String method, String file, int number, long bytes) {}

    /**
     * A message and what it allocates.
     *
     * @param number from 1; 0 if there is none
     */
    public record Message(long number, long bytes) {}

    /** Nothing was measured, for this reason. */
    public static PeakMemory failed(String problem) {
        return new PeakMemory(problem, 0, 0, 0, List.of(), new Message(0, 0));
    }

    /** The higher of two peaks, with an error that covers both, and the larger allocation. */
    public PeakMemory max(PeakMemory other) {
        PeakMemory higher = other.bytes > bytes ? other : this;
        long bound = Math.max(bytes + error, other.bytes + other.error);
        return new PeakMemory(
                "", higher.bytes, bound - higher.bytes, Math.max(allocated, other.allocated), higher.lines, largest);
    }

    /** A copy that knows the largest of the other messages. */
    public PeakMemory with(Message largestOther) {
        return new PeakMemory(problem, bytes, error, allocated, lines, largestOther);
    }

    public void write(Path file) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new FileOutputStream(file.toFile()))) {
            out.writeUTF(problem);
            for (long number : new long[] {bytes, error, allocated, largest.number, largest.bytes}) {
                out.writeLong(number);
            }
            out.writeInt(lines.size());
            for (Line line : lines) {
                out.writeUTF(line.className);
                out.writeUTF(line.method);
                out.writeUTF(line.file);
                out.writeInt(line.number);
                out.writeLong(line.bytes);
            }
        }
    }

    public static PeakMemory read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new FileInputStream(file.toFile()))) {
            String problem = in.readUTF();
            long bytes = in.readLong();
            long error = in.readLong();
            long allocated = in.readLong();
            Message largest = new Message(in.readLong(), in.readLong());
            List<Line> lines = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                lines.add(new Line(in.readUTF(), in.readUTF(), in.readUTF(), in.readInt(), in.readLong()));
            }
            return new PeakMemory(problem, bytes, error, allocated, lines, largest);
        }
    }
}
