package dev.postage.agent.collect.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;

/**
 * Reads small files while the agent starts. It avoids {@code FileInputStream}: most programs load the classes behind
 * it, and if the agent loaded them first, the program's identity hash codes would shift.
 */
final class SmallFileReader {
    private static final int LONGEST = 4096;

    private SmallFileReader() {}

    /**
     * The first 4,096 characters of an ASCII file.
     *
     * @throws IOException when the file is not there or cannot be read
     */
    static String text(String name) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(name, "r")) {
            byte[] text = new byte[LONGEST];
            return new String(text, 0, Math.max(0, file.read(text)), StandardCharsets.US_ASCII);
        }
    }
}
