package dev.postage.report.launch.programs;

import java.io.File;
import java.io.IOException;

/** Needs exclusive use of a file, as a server needs its port, and leaves a mark if another instance has it. */
public final class Jealous {
    private Jealous() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        File taken = new File("taken");
        File met = new File("met");
        if (!taken.createNewFile()) {
            met.createNewFile();
            throw new IOException("the file is taken");
        }
        // long enough for a parallel instance to collide
        Thread.sleep(500);
        for (int i = Integer.parseInt(arguments[arguments.length - 1]); i > 0; i--) {
            Messages.handle(i);
        }
        taken.delete();
    }
}
