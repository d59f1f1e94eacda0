package dev.postage.agent.services;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Gets {@value #MESSAGES} calls from a {@link Bus} in each way that a library may call back. Only some of those are handlers. */
public final class BusShop {

    public static final int MESSAGES = 6;

    private static final Bus.Listener AUDIT = body -> work(1);

    @Retention(RetentionPolicy.RUNTIME)
    @interface Subscribe {}

    private BusShop() {}

    public static void main(String[] arguments) throws Exception {
        handlers();
        others();
        System.out.println("served");
    }

    private static void handlers() throws Exception {
        Bus.Listener orders = body -> work(2);
        Bus.deliver(MESSAGES, orders);
        Bus.deliver(MESSAGES, AUDIT);
        Bus.deliver(MESSAGES, body -> work(3));
        Bus.deliver(MESSAGES, body -> {
            work(4);
            throw new IllegalStateException();
        });
        Bus.deliver(MESSAGES, BusShop::refund);
        Bus.deliver(MESSAGES, new Returns());
        Bus.Listener anonymous = new Bus.Listener() {
            @Override
            public void onMessage(String body) {
                work(1);
                if (!body.isEmpty()) {
                    onMessage("");
                }
            }
        };
        Bus.deliver(MESSAGES, anonymous);
        Bus.poll(MESSAGES, body -> work(7));
        Bus.invoke(MESSAGES, new Order(), Order.class.getMethod("ship", String.class), "message");
        Bus.feed(Collections.nCopies(MESSAGES, List.of("a", "b", "c")), batch -> work(batch.size()));
        ExecutorService pool = Executors.newSingleThreadExecutor();
        for (int i = 0; i < MESSAGES; i++) {
            pool.execute(() -> work(9));
        }
        pool.shutdown();
        pool.awaitTermination(1, TimeUnit.MINUTES);
    }

    private static void others() throws Exception {
        List<String> values = new ArrayList<>(Collections.nCopies(MESSAGES, "value"));
        Bus.sort(values, (one, other) -> one.length() - other.length());
        Bus.invoke(MESSAGES, new Order(), Order.class.getMethod("getName"));
        Bus.invoke(MESSAGES, new Order(), Order.class.getMethod("setName", String.class), "name");
        Bus.each(values, value -> work(1));
        values.parallelStream().forEach(value -> work(1));
        Bus.Listener direct = body -> work(1);
        for (String value : values) {
            direct.onMessage(value);
        }
        Bus.deliver(1, body -> work(1));
        CountDownLatch ticks = new CountDownLatch(MESSAGES);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        var unused = timer.scheduleAtFixedRate(ticks::countDown, 0, 1, TimeUnit.MILLISECONDS);
        ticks.await();
        timer.shutdown();
    }

    private static void refund(String body) {
        work(body.isEmpty() ? 0 : 5);
    }

    private static void work(int times) {
        for (int i = 0; i < times; i++) {
            unit();
        }
    }

    private static void unit() {}

    private abstract static class Base implements Bus.Listener {
        @Override
        public void onMessage(String body) {
            work(6);
        }
    }

    private static final class Returns extends Base {}

    /** A bean with a listener. */
    public static final class Order {
        private String name = "";

        @Subscribe
        public void ship(String body) {
            work(8);
        }

        @Subscribe
        public String getName() {
            return name;
        }

        @Subscribe
        public void setName(String other) {
            name = other;
        }
    }
}
