package dev.postage.report.launch.programs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.TreeSet;

/**
 * A service that does what its first argument says: greets like a broker or a feeder and serves, or fails in some way;
 * {@code environment} greets with the names of its variables.
 * With a second argument it writes the requests to a file of that name.
 */
public final class Obedient {
    private Obedient() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        switch (arguments[0]) {
            case "refuse" -> {
                System.out.println("failed the password is wrong: correct the address");
                System.exit(1);
            }
            case "die" -> {
                System.err.println("something about a port");
                System.exit(7);
            }
            case "environment" ->
                serve("ready " + String.join(" ", new TreeSet<>(System.getenv().keySet())), "");
            case "sleep" -> Thread.sleep(1_000_000);
            default -> serve(arguments[0], arguments.length > 1 ? arguments[1] : "");
        }
    }

    private static void serve(String greeting, String file) throws IOException {
        System.out.println("a line that is no answer");
        System.out.println(greeting);
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String order = "";
        while (order != null && !order.equals("stop")) {
            boolean owesAnswer = order.equals("late");
            order = orders.readLine();
            if (owesAnswer) {
                // the next request shows that the caller has stopped waiting
                System.out.println("ok");
            }
            note(file, order);
            answer(order == null ? "stop" : order.split(" ", 2)[0]);
        }
    }

    private static void note(String file, String order) throws IOException {
        if (!file.isEmpty()) {
            Files.writeString(
                    Path.of(file),
                    (order == null ? "end of input" : order) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    private static void answer(String order) {
        switch (order) {
            case "die" -> System.exit(9);
            case "refuse" -> System.out.println("failed the queue is taken: choose another name");
            case "stop" -> System.out.println("stopped as asked");
            case "ignore", "late" -> {}
            default -> System.out.println("ok");
        }
    }
}
