package dev.postage.report.launch;

import dev.postage.codec.amqp.cli.Capture;
import dev.postage.codec.bytes.CodecException;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.MessageCounts;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** One message of a {@link Replay}. Immutable. */
public final class ReplayedMessage {
    private static final long MAX_FOLDER_BYTES = 128_000_000;

    private final String name;
    private final byte[] content;

    private ReplayedMessage(String name, byte[] content) {
        this.name = name;
        this.content = content;
    }

    /**
     * The files of a folder, the messages of an AMQP capture, or else the lines of a text that are not blank.
     *
     * @throws IOException if there are none or too many, or if they cannot be read
     */
    static List<ReplayedMessage> in(Path path) throws IOException {
        List<ReplayedMessage> messages = Files.isDirectory(path) ? inFolder(path.toRealPath()) : inFile(path);
        if (messages.isEmpty()) {
            throw new IOException("it has no messages");
        }
        if (messages.size() > MessageCounts.MAX_MESSAGES) {
            throw tooMany();
        }
        return messages;
    }

    private static IOException tooMany() {
        return new IOException("it has more than 100,000 messages or 128 MB. Replay a part, such as the first 5,000");
    }

    private static List<ReplayedMessage> inFolder(Path folder) throws IOException {
        List<ReplayedMessage> messages = new ArrayList<>();
        long bytes = 0;
        for (Path file : WorkloadReader.filesIn(folder)) {
            bytes += Files.size(file);
            if (bytes > MAX_FOLDER_BYTES) {
                throw tooMany();
            }
            String name = folder.getFileName() + "/"
                    + folder.relativize(file).toString().replace('\\', '/');
            messages.add(new ReplayedMessage(name, Files.readAllBytes(file)));
        }
        return messages;
    }

    private static List<ReplayedMessage> inFile(Path file) throws IOException {
        byte[] content = TextFile.bytes(file);
        List<ReplayedMessage> messages = new ArrayList<>();
        if (Capture.begins(content)) {
            for (byte[] message : inCapture(content)) {
                messages.add(
                        new ReplayedMessage("message " + (messages.size() + 1) + " of " + file.getFileName(), message));
            }
            return messages;
        }
        Iterator<String> lines = TextFile.text(file, content).lines().iterator();
        for (int number = 1; lines.hasNext() && messages.size() <= MessageCounts.MAX_MESSAGES; number++) {
            String line = lines.next();
            if (!line.isBlank()) {
                messages.add(new ReplayedMessage(
                        "line " + number + " of " + file.getFileName(), line.getBytes(StandardCharsets.UTF_8)));
            }
        }
        return messages;
    }

    private static List<byte[]> inCapture(byte[] content) throws IOException {
        try {
            return Capture.messages(content);
        } catch (CodecException e) {
            throw new IOException("it is no whole capture of AMQP 1.0: " + e.getMessage(), e);
        }
    }

    /** Where it comes from, such as {@code line 7 of orders.txt}. */
    public String name() {
        return name;
    }

    /** At most this many bytes of it, as text. */
    String text(int bytes) {
        return new String(content, 0, Math.min(bytes, content.length), StandardCharsets.UTF_8);
    }

    /** Writes its length and its bytes. */
    void write(DataOutputStream out) throws IOException {
        out.writeInt(content.length);
        out.write(content);
    }
}
