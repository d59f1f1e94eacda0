package shop;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes an order as JSON, reads it back and adds it up. The arguments are the numbers of orders, and of lines in each.
 */
public final class Orders {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    public record Line(String article, int pieces, long cents) {}

    public record Order(long id, String customer, List<Line> lines) {}

    private Orders() {}

    public static void main(String[] arguments) {
        Order order = order(Integer.parseInt(arguments[1]));
        long cents = 0;
        for (int left = Integer.parseInt(arguments[0]); left > 0; left--) {
            cents += handle(order);
        }
        System.out.println(cents);
    }

    public static Order order(int lines) {
        List<Line> all = new ArrayList<>();
        for (int line = 0; line < lines; line++) {
            all.add(new Line("TEA-" + line, 2, 250));
        }
        return new Order(42, "Ada", all);
    }

    public static long handle(Order order) {
        long cents = 1000; // shipping
        for (Line line : JSON.readValue(JSON.writeValueAsBytes(order), Order.class).lines()) {
            cents += line.pieces() * line.cents();
        }
        return cents;
    }
}
