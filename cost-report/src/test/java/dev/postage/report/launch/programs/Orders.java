package dev.postage.report.launch.programs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A scenario that is configured through its environment, and reads its messages from standard input, a line each. */
public final class Orders {
    private static byte[] last = new byte[0];

    private Orders() {}

    public static void main(String[] arguments) throws IOException {
        String shop = System.getenv("SHOP_NAME");
        List<String> orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .toList();
        for (int i = 0; i < orders.size(); i++) {
            handle(shop);
        }
        System.out.println(orders.size() + " orders for " + shop + ", the last of " + last.length + " bytes");
    }

    static void handle(String shop) {
        last = new byte[shop.length()];
    }
}
