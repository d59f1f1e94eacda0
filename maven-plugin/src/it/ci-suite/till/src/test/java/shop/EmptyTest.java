package shop;

import org.junit.jupiter.api.Test;

class EmptyTest {
    @Test
    void idles() {}
}
