import dev.postage.junit.MessageCost;

final class ShopTest {
    @MessageCost(inside = "Shop#order")
    void orders() {
        Shop.order();
    }
}
