package dev.postage.frameworks.servlet;

import dev.postage.frameworks.Work;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.servlet.ModelAndView;

/** A handler does 10 units of work, a task 100, writing JSON 1,000 and reading it 10,000. */
@RestController
final class ShopController {

    private final Executor pool = Executors.newFixedThreadPool(2);
    private final SpringShop.Receipts receipts;

    ShopController(SpringShop.Receipts receipts) {
        this.receipts = receipts;
    }

    @PostMapping("/orders")
    Item order(@RequestBody Item item) {
        Work.times(10);
        receipts.write();
        return item;
    }

    @GetMapping("/products/{sku}")
    Item product() {
        Work.times(10);
        return new Item();
    }

    @GetMapping("/callable")
    Callable<Item> callable() {
        return ShopController::task;
    }

    @GetMapping("/deferred")
    DeferredResult<Item> deferred() {
        DeferredResult<Item> result = new DeferredResult<>();
        pool.execute(() -> result.setResult(task()));
        return result;
    }

    @GetMapping("/future")
    CompletableFuture<Item> future() {
        return CompletableFuture.supplyAsync(ShopController::task, pool);
    }

    @GetMapping("/forward")
    ModelAndView forward() {
        Work.times(10);
        return new ModelAndView("forward:products/tea");
    }

    @GetMapping("/broken/{id}")
    Item broken() {
        Work.times(10);
        throw new IllegalStateException("out of stock");
    }

    private static Item task() {
        Work.times(100);
        return new Item();
    }

    public static final class Item {
        private String sku = "tea";

        public String getSku() {
            Work.times(1_000);
            return sku;
        }

        public void setSku(String sku) {
            Work.times(10_000);
            this.sku = sku;
        }
    }
}
