package dev.postage.report.launch.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Stores each message whose ID is new in the folder {@code store}. The first argument says how it makes the IDs. */
public final class Archive {
    private static final Random RANDOM = new Random();

    private Archive() {}

    public static void main(String[] arguments) throws IOException {
        boolean random = arguments[0].equals("random");
        int messages = Integer.parseInt(arguments[1]);
        for (int id = 0; id < messages; id++) {
            handle(random ? RANDOM.nextLong() | Long.MIN_VALUE : id);
        }
    }

    static void handle(long id) throws IOException {
        Path file = Path.of("store", Long.toHexString(id));
        if (!Files.exists(file)) {
            Files.write(file, new byte[100]);
        }
    }
}
