package dev.postage.report.measure;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records the events that it receives. */
final class RecordingListener implements Listener {
    private final Queue<String> events = new ConcurrentLinkedQueue<>();

    List<String> events() {
        return List.copyOf(events);
    }

    @Override
    public void begins(int runs) {
        events.add(runs + " runs");
    }

    @Override
    public void runBegins(String scenario, long deliveries) {
        events.add(scenario + " with " + deliveries);
    }

    @Override
    public void runEnds(String scenario, long deliveries) {
        events.add(scenario + " ended");
    }

    @Override
    public void failed(String scenario, List<String> lastLines) {
        events.add(scenario + " failed: " + String.join("\n", lastLines));
    }

    @Override
    public void note(String sentence) {
        events.add(sentence);
    }
}
