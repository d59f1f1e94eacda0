package dev.postage.calibration.workload.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Multimaps;
import com.google.common.eventbus.EventBus;
import com.google.common.eventbus.Subscribe;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.util.List;

/** Guava's collections, strings, hashing and event bus. */
final class Guava {

    private Guava() {}

    static Workload collections() {
        List<Order> orders = Samples.largeOrders();
        return index -> {
            List<Order.Line> lines = orders.get(index).lines();
            ImmutableListMultimap<Integer, Order.Line> byQuantity = Multimaps.index(lines, Order.Line::quantity);
            ImmutableSortedSet.Builder<String> skus = ImmutableSortedSet.naturalOrder();
            lines.forEach(line -> skus.add(line.sku()));
            return (long) byQuantity.keySet().size() + skus.build().size();
        };
    }

    static Workload split() {
        Splitter splitter = Splitter.on(' ').trimResults().omitEmptyStrings();
        Joiner joiner = Joiner.on(", ");
        List<String> texts = Samples.texts(600);
        return index -> joiner.join(splitter.split(texts.get(index))).length();
    }

    static Workload hash() {
        List<Order> orders = Samples.largeOrders();
        return index -> {
            Hasher hasher = Hashing.murmur3_128().newHasher();
            for (Order.Line line : orders.get(index).lines()) {
                hasher.putString(line.description(), UTF_8)
                        .putInt(line.quantity())
                        .putDouble(line.price());
            }
            return hasher.hash().asLong();
        };
    }

    static Workload eventBus() {
        EventBus bus = new EventBus();
        Listener listener = new Listener();
        bus.register(listener);
        List<Order> orders = Samples.smallOrders();
        return index -> {
            bus.post(orders.get(index));
            return listener.lastId;
        };
    }

    static final class Listener {
        private long lastId;

        @Subscribe
        void accept(Order order) {
            lastId = order.id();
        }
    }
}
