package dev.postage.calibration.workload.library;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.IOException;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.CSVRecord;

/** The lines of an order as CSV, with Commons CSV. */
final class Csv {

    private Csv() {}

    static Workload read() throws Exception {
        List<String> messages = Samples.map(Samples.largeOrders(), Csv::print);
        return index -> {
            long sum = 0;
            try (CSVParser parser = CSVParser.parse(messages.get(index), CSVFormat.DEFAULT)) {
                for (CSVRecord row : parser) {
                    sum += Integer.parseInt(row.get(2));
                }
            }
            return sum;
        };
    }

    static Workload write() {
        List<Order> orders = Samples.smallOrders();
        return index -> print(orders.get(index)).length();
    }

    private static String print(Order order) throws IOException {
        StringBuilder text = new StringBuilder();
        try (CSVPrinter printer = new CSVPrinter(text, CSVFormat.DEFAULT)) {
            for (Order.Line line : order.lines()) {
                printer.printRecord(line.sku(), line.description(), line.quantity(), line.price());
            }
        }
        return text.toString();
    }
}
