package dev.postage.report.it;

import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A program whose line 13 somebody optimises. It is in the package of a well-known library. */
record EditedOrders(Path folder) {
    static final String MAIN = "org.eclipse.paho.Orders";
    static final String SLOW = "\"TEA-7\".matches(\"[A-Z]+-[0-9]+\")";
    static final String FAST = "\"TEA-7\".startsWith(\"TEA\")";

    private static final String SOURCE = """
            package org.eclipse.paho;

            public final class Orders {
                static Object last;

                public static void main(String[] args) {
                    for (int i = Integer.parseInt(args[0]); i > 0; i--) {
                        handle();
                    }
                }

                static void handle() {
                    last = EXPRESSION;
                    for (int i = 0; i < 40; i++) {
                        last = new Object();
                    }
                }

                static boolean sum(int count) {
                    int sum = 0;
                    for (int i = 0; i < count; i++) sum += i;
                    return sum > 0;
                }
            }
            """;

    /** Writes the source, and leaves the class as it is. */
    void edit(String expression) throws IOException {
        Path sources = Files.createDirectories(folder.resolve("src/main/java/org/eclipse/paho"));
        Files.writeString(sources.resolve("Orders.java"), SOURCE.replace("EXPRESSION", expression));
    }

    void build(String expression) throws IOException {
        edit(expression);
        Sources.compile(
                folder.resolve("target/classes"), ".", Map.of("Orders", SOURCE.replace("EXPRESSION", expression)));
    }

    /** The words of a command that measures it. */
    static String[] command(String options) {
        return (options + " -- -cp target/classes " + MAIN + " {n}").split(" ");
    }
}
