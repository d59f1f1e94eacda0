package dev.postage.agent.counts;

import java.io.IOException;
import java.util.List;

/** Writes the blocks with the costs of tests and delivery points. */
final class TestCountsWriter {
    private final BlockFile file;
    private final BlockOutput payload;

    TestCountsWriter(BlockFile file) {
        this.file = file;
        this.payload = file.payload();
    }

    /** @param metrics how many extra metrics the file has */
    void write(List<PointCounts> tests, int metrics) throws IOException {
        tests(tests);
        file.extraCounts(ExtraCounts.of(tests), metrics);
        items(tests);
    }

    private void tests(List<PointCounts> tests) throws IOException {
        if (tests.isEmpty()) {
            return;
        }
        payload.number(tests.size());
        for (int i = 0; i < tests.size(); i++) {
            PointCounts test = tests.get(i);
            payload.text(test.className());
            payload.text(test.method().className());
            payload.name(test.method().name());
            payload.text(test.method().descriptor());
            payload.number(test.runs());
            payload.number(test.thrown());
            cost(test.first());
            cost(test.later());
            cost(test.lowest());
            cost(test.highest());
        }
        file.block(CountsFormat.TESTS);
        sourceNames(tests);
    }

    private void items(List<PointCounts> tests) throws IOException {
        if (ItemCounts.any(tests)) {
            ItemCounts.write(tests, payload);
            file.block(CountsFormat.TEST_ITEMS);
        }
    }

    private void sourceNames(List<PointCounts> tests) throws IOException {
        boolean renamed = false;
        for (int i = 0; i < tests.size(); i++) {
            renamed |= !tests.get(i).sourceName().equals(tests.get(i).method().name());
        }
        if (renamed) {
            for (int i = 0; i < tests.size(); i++) {
                payload.name(tests.get(i).sourceName());
            }
            file.block(CountsFormat.SOURCE_NAMES);
        }
    }

    private void cost(PointCounts.Cost cost) {
        payload.number(cost.instructions());
        payload.number(cost.blocks());
        payload.number(cost.bytes());
    }
}
