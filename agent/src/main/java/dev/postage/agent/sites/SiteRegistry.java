package dev.postage.agent.sites;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Assigns numbers to instrumented classes and extra metrics. Thread-safe. */
public final class SiteRegistry {
    private final List<Entry> entries = new ArrayList<>();
    private final List<RequestedMetric> metrics;

    /** @param metrics the extra metrics, each numbered by its position */
    public SiteRegistry(List<? extends RequestedMetric> metrics) {
        this.metrics = List.copyOf(metrics);
    }

    /** The extra metrics in the order of their numbers. */
    public List<RequestedMetric> metrics() {
        return metrics;
    }

    /**
     * Numbers a class.
     *
     * @return the number, from 0, never given twice
     */
    public synchronized int add(SiteSource source, Optional<ClassLoader> loader) {
        entries.add(new Entry(source, new WeakReference<>(loader.orElse(null)), loader.isPresent()));
        return entries.size() - 1;
    }

    /** The class with this number. */
    public synchronized Entry entry(int number) {
        return entries.get(number);
    }

    /** How many classes have been numbered. */
    public synchronized int size() {
        return entries.size();
    }

    /** All classes numbered so far, in the order of their numbers; a copy. */
    public synchronized List<Entry> entries() {
        return new ArrayList<>(entries);
    }

    /**
     * A numbered class.
     *
     * @param source the layout of its page
     * @param loader its defining loader; empty for the bootstrap loader and after it has been collected
     * @param hasLoader whether it was defined by a loader other than the bootstrap loader
     */
    public record Entry(SiteSource source, WeakReference<ClassLoader> loader, boolean hasLoader) {
        /** The layout of its page. */
        public ClassSites sites() {
            return source.sites();
        }
    }
}
