package dev.postage.calibration.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Seeded sample messages. Each list has {@link Workload#MESSAGES} elements. */
public final class Samples {
    private static final long SEED = 20_261_226;
    private static final List<String> WORDS = List.of(("order parcel blue steel express delivery warehouse invoice"
                    + " customer the of and with for please before Monday fragile large small replacement cable adapter"
                    + " kitchen garden paper cotton return address floor entrance neighbour call arrival payment received"
                    + " discount voucher weight height pallet customs insurance tracking number signature required")
            .split(" ", -1));

    private Samples() {}

    /** Orders of 1 to 5 lines, about 400 bytes as JSON. */
    public static List<Order> smallOrders() {
        return orders(1, 5);
    }

    /** Orders of 10 to 60 lines, about 3 KB as JSON. */
    public static List<Order> largeOrders() {
        return orders(10, 60);
    }

    /** ASCII prose with numbers in it, between a half and one and a half times the given length. */
    public static List<String> texts(int meanLength) {
        Random random = new Random(SEED);
        return generate(() -> text(random, meanLength / 2 + random.nextInt(meanLength + 1)));
    }

    /** The bytes of {@link #texts}. */
    public static List<byte[]> payloads(int meanBytes) {
        return texts(meanBytes).stream().map(text -> text.getBytes(UTF_8)).toList();
    }

    /** Converts each sample, for example into the encoded form that a workload reads. */
    public static <T, R> List<R> map(List<T> samples, Conversion<T, R> conversion) throws Exception {
        List<R> converted = new ArrayList<>();
        for (T sample : samples) {
            converted.add(conversion.apply(sample));
        }
        return converted;
    }

    private static List<Order> orders(int minLines, int maxLines) {
        Random random = new Random(SEED);
        return generate(() -> order(random, minLines + random.nextInt(maxLines - minLines + 1)));
    }

    private static Order order(Random random, int lineCount) {
        List<Order.Line> lines = new ArrayList<>();
        for (int i = 0; i < lineCount; i++) {
            String description = text(random, 10 + random.nextInt(30));
            double price = (99 + random.nextInt(20_000)) / 100.0;
            lines.add(new Order.Line("SKU-" + random.nextInt(100_000), description, 1 + random.nextInt(12), price));
        }
        String customer = "customer-" + random.nextInt(1_000_000);
        String note = text(random, 20 + random.nextInt(80));
        return new Order(1_000_000L + random.nextInt(1 << 30), customer, note, random.nextBoolean(), lines);
    }

    private static String text(Random random, int length) {
        StringBuilder text = new StringBuilder();
        while (text.length() < length) {
            text.append(WORDS.get(random.nextInt(WORDS.size()))).append(' ');
            if (random.nextInt(6) == 0) {
                text.append(random.nextInt(100_000)).append(' ');
            }
        }
        return text.substring(0, length - 1) + ".";
    }

    private static <T> List<T> generate(Supplier<T> sample) {
        return Stream.generate(sample).limit(Workload.MESSAGES).toList();
    }

    /** A function that may throw. */
    @FunctionalInterface
    public interface Conversion<T, R> {
        R apply(T sample) throws Exception;
    }
}
