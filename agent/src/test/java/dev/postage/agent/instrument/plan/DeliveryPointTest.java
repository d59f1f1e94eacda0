package dev.postage.agent.instrument.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryPointTest {
    private static final String ORDER = "(Lshop/Order;)V";
    private static final String ORDERS = "([Lshop/Order;I)J";

    @Test
    void namesEveryOverloadWithoutADescriptor() {
        DeliveryPoint point = DeliveryPoint.parse("shop.Till#handle");
        assertThat(point.names("handle", ORDER)).isTrue();
        assertThat(point.names("handle", ORDERS)).isTrue();
        assertThat(point.names("handleAll", ORDER)).isFalse();
        assertThat(point.names("hand", ORDER)).isFalse();
    }

    @Test
    void namesOneOverloadWithItsDescriptor() {
        DeliveryPoint point = DeliveryPoint.parse("shop.Till#handle" + ORDERS);
        assertThat(point.names("handle", ORDERS)).isTrue();
        assertThat(point.names("handle", ORDER)).isFalse();
        assertThat(point.text()).isEqualTo("shop/Till#handle" + ORDERS);
    }

    @Test
    void takesParenthesesInTheNameOfAMethod() {
        String name = "handles (Lots of) orders (twice)";
        assertThat(DeliveryPoint.parse("shop.Till#" + name).names(name, ORDER)).isTrue();
        assertThat(DeliveryPoint.parse("shop.Till#" + name + ORDER).names(name, ORDER))
                .isTrue();
        assertThat(DeliveryPoint.parse("shop.Till#" + name + ORDER).names(name, ORDERS))
                .isFalse();
        assertThat(DeliveryPoint.parse("shop.Till#" + name).names("handles ", ORDER))
                .isFalse();
    }
}
