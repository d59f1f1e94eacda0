package dev.postage.agent.counts;

import java.io.IOException;
import java.util.List;

/** Writes the blocks with the costs of tests and delivery points. */
final class PointWriter {
    private final BlockFile file;
    private final BlockOutput payload;

    PointWriter(BlockFile file) {
        this.file = file;
        this.payload = file.payload();
    }

    /** @param metrics how many extra metrics the file has */
    void write(List<PointCounts> points, int metrics) throws IOException {
        points(points);
        file.extraCounts(ExtraCounts.of(points), metrics);
        items(points);
    }

    private void points(List<PointCounts> points) throws IOException {
        if (points.isEmpty()) {
            return;
        }
        payload.number(points.size());
        for (int i = 0; i < points.size(); i++) {
            PointCounts point = points.get(i);
            payload.text(point.className());
            payload.text(point.method().className());
            payload.name(point.method().name());
            payload.text(point.method().descriptor());
            payload.number(point.runs());
            payload.number(point.thrown());
            cost(point.first());
            cost(point.later());
            cost(point.lowest());
            cost(point.highest());
        }
        file.block(CountsFormat.POINTS);
        sourceNames(points);
    }

    private void items(List<PointCounts> points) throws IOException {
        if (ItemCounts.any(points)) {
            ItemCounts.write(points, payload);
            file.block(CountsFormat.POINT_ITEMS);
        }
    }

    private void sourceNames(List<PointCounts> points) throws IOException {
        boolean renamed = false;
        for (int i = 0; i < points.size(); i++) {
            renamed |= !points.get(i).sourceName().equals(points.get(i).method().name());
        }
        if (renamed) {
            for (int i = 0; i < points.size(); i++) {
                payload.name(points.get(i).sourceName());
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
