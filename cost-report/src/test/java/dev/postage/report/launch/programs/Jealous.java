package dev.postage.report.launch.programs;

import java.io.File;
import java.io.IOException;

/**
 * Needs exclusive use of a file, as a server needs its port, and fails if another instance has it. If the number of
 * messages is its only argument, it holds the file until that has happened once, so that two parallel instances are
 * sure to collide.
 */
public final class Jealous {
    private Jealous() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        File taken = new File("taken");
        File met = new File("met");
        if (!taken.createNewFile()) {
            met.createNewFile();
            throw new IOException("the file is taken");
        }
        do {
            Thread.sleep(500);
        } while (arguments.length == 1 && !met.exists());
        for (int i = Integer.parseInt(arguments[arguments.length - 1]); i > 0; i--) {
            Messages.handle(i);
        }
        taken.delete();
    }
}
