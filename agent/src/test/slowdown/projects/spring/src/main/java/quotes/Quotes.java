package quotes;

import java.math.BigDecimal;
import java.util.List;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** An endpoint that adds up an order. */
@SpringBootApplication
@RestController
public class Quotes {
    record Item(int quantity, BigDecimal price) {}

    record Quote(BigDecimal total) {}

    @PostMapping("/quotes")
    Quote quote(@RequestBody List<Item> items) {
        return new Quote(items.stream()
                .map(item -> item.price().multiply(BigDecimal.valueOf(item.quantity())))
                .reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}
