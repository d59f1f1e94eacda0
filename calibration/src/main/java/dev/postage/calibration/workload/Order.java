package dev.postage.calibration.workload;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The business object that most sample messages carry. */
public record Order(long id, String customer, String note, boolean express, List<Line> lines) {

    /** Returns the order as nested maps and lists, for libraries that do not bind records. */
    public Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("id", id);
        map.put("customer", customer);
        map.put("note", note);
        map.put("express", express);
        map.put("lines", lines.stream().map(Line::toMap).toList());
        return map;
    }

    /** One article of an order. */
    public record Line(String sku, String description, int quantity, double price) {

        private Map<String, Object> toMap() {
            Map<String, Object> map = new LinkedHashMap<>();
            map.put("sku", sku);
            map.put("description", description);
            map.put("quantity", quantity);
            map.put("price", price);
            return map;
        }
    }
}
