package dev.postage.calibration.workload.heldout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Everyday business logic on the JDK's own classes. */
final class JdkLibrary {

    private JdkLibrary() {}

    static Workload dates() throws Exception {
        ZoneId zone = ZoneId.of("Europe/Berlin");
        List<String> stamps = Samples.map(
                Samples.smallOrders(),
                order -> Instant.ofEpochSecond(1_000_000_000L + order.id()).toString());
        return index -> {
            ZonedDateTime due = OffsetDateTime.parse(stamps.get(index))
                    .atZoneSameInstant(zone)
                    .plusDays(14);
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(due).length() + due.toEpochSecond();
        };
    }

    static Workload invoice() {
        BigDecimal withTax = new BigDecimal("1.19");
        List<Order> orders = Samples.largeOrders();
        return index -> {
            BigDecimal total = BigDecimal.ZERO;
            for (Order.Line line : orders.get(index).lines()) {
                BigDecimal gross = BigDecimal.valueOf(line.price()).multiply(BigDecimal.valueOf(line.quantity()));
                total = total.add(gross.divide(withTax, 2, RoundingMode.HALF_EVEN));
            }
            return total.toPlainString().hashCode();
        };
    }

    static Workload regex() {
        Pattern reference = Pattern.compile("\\b(order|invoice|parcel|[a-z]+ing) (\\d{3,})");
        List<String> texts = Samples.texts(1_000);
        return index -> reference.matcher(texts.get(index)).replaceAll("$1 ***").length();
    }

    static Workload format() {
        List<Order> orders = Samples.smallOrders();
        return index -> {
            Order order = orders.get(index);
            return String.format(
                            Locale.ROOT,
                            "%-20s %,12d %8.2f %s",
                            order.customer(),
                            order.id(),
                            order.lines().get(0).price(),
                            order.note())
                    .length();
        };
    }

    static Workload grouping() {
        List<Order> orders = Samples.largeOrders();
        return index -> orders.get(index).lines().stream()
                .filter(line -> line.price() > 10)
                .sorted(Comparator.comparing(Order.Line::description))
                .collect(Collectors.groupingBy(
                        Order.Line::quantity, TreeMap::new, Collectors.summingDouble(Order.Line::price)))
                .size();
    }

    static Workload uri() {
        List<Order> orders = Samples.smallOrders();
        return index -> {
            Order order = orders.get(index);
            URI uri = URI.create("https://shop.example/v1/../v2/orders/" + order.id() + "?note="
                    + URLEncoder.encode(order.note(), UTF_8));
            return (long) uri.normalize().getPath().length() + uri.getQuery().length();
        };
    }
}
