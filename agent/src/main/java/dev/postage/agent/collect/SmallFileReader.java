package dev.postage.agent.collect;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;

/**
 * Reads small files while the agent starts. A program that is the first to load a class of the JDK uses up an identity hash
 * code by that, and most programs close a {@code FileInputStream}: here is used what few of them need.
 */
final class SmallFileReader {
    private static final int LONGEST = 4096;

    private SmallFileReader() {}

    /**
     * The text of a file in ASCII, cut off behind 4,096 characters.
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
