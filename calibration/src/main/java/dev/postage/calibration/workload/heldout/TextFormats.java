package dev.postage.calibration.workload.heldout;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.util.List;
import java.util.Map;
import org.json.JSONObject;
import org.yaml.snakeyaml.Yaml;

/** Orders as YAML and JSON, with SnakeYAML and JSON-java. */
final class TextFormats {

    private TextFormats() {}

    static Workload yamlRead() throws Exception {
        Yaml yaml = new Yaml();
        List<String> messages = Samples.map(Samples.smallOrders(), order -> yaml.dump(order.toMap()));
        return index -> yaml.<Map<String, Object>>load(messages.get(index)).size();
    }

    static Workload yamlWrite() throws Exception {
        Yaml yaml = new Yaml();
        List<Map<String, Object>> orders = Samples.map(Samples.smallOrders(), Order::toMap);
        return index -> yaml.dump(orders.get(index)).length();
    }

    static Workload jsonRead() throws Exception {
        List<String> messages = Samples.map(Samples.largeOrders(), order -> new JSONObject(order.toMap()).toString());
        return index -> new JSONObject(messages.get(index)).getLong("id");
    }

    static Workload jsonWrite() throws Exception {
        List<Map<String, Object>> orders = Samples.map(Samples.smallOrders(), Order::toMap);
        return index -> new JSONObject(orders.get(index)).toString().length();
    }
}
