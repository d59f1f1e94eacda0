import java.io.IOException;
import java.nio.channels.Selector;
import java.util.List;

/** The programs that platform-check measures. Each takes the number of messages as its first argument. */
final class Programs {
    static Object kept;

    /** Allocates one array for each message. */
    public static final class Orders {
        private static final List<String> ARGUMENTS =
                List.of("{\"a\": \"b c\"}", "\"quoted\"", "", "a b\\", "a\\\"b\\", "*", "a&b %PATH%");

        public static void main(String[] arguments) {
            List<String> received = List.of(arguments).subList(1, arguments.length);
            if (!received.equals(ARGUMENTS)) {
                throw new IllegalArgumentException("expected " + ARGUMENTS + " but received " + received);
            }
            for (int n = Integer.parseInt(arguments[0]); n > 0; n--) {
                handle();
            }
        }

        static void handle() {
            kept = new long[4];
        }
    }

    /** Polls until a deadline, which takes exactly three rounds if the virtual clock sees the selector wait. */
    public static final class Polling {
        public static void main(String[] arguments) throws IOException {
            try (Selector selector = Selector.open()) {
                for (int n = Integer.parseInt(arguments[0]); n > 0; n--) {
                    handle(selector);
                }
            }
        }

        static void handle(Selector selector) throws IOException {
            long deadline = System.nanoTime() + 5_000_000;
            while (System.nanoTime() < deadline) {
                selector.select(2);
            }
        }
    }
}
