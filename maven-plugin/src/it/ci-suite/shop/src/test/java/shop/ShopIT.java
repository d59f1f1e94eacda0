package shop;

import org.junit.jupiter.api.Test;

class ShopIT {
    @Test
    void opens() {}
}
