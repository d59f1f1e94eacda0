package dev.postage.calibration.workload.library;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.util.List;

/** A bounded Caffeine cache that does its maintenance on the calling thread. */
final class Caches {

    private Caches() {}

    static Workload hits() {
        Cache<String, Integer> cache = cache();
        List<Order> orders = Samples.largeOrders();
        return index -> {
            long sum = 0;
            for (Order.Line line : orders.get(index).lines()) {
                sum += cache.get(line.sku(), String::length);
            }
            return sum;
        };
    }

    static Workload writes() {
        Cache<String, Integer> cache = cache();
        List<Order> orders = Samples.smallOrders();
        return index -> {
            List<Order.Line> lines = orders.get(index).lines();
            lines.forEach(line -> cache.put(line.sku(), line.quantity()));
            long size = cache.estimatedSize();
            lines.forEach(line -> cache.invalidate(line.sku()));
            return size;
        };
    }

    private static Cache<String, Integer> cache() {
        return Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build();
    }
}
