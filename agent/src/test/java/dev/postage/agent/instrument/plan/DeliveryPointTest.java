package dev.postage.agent.instrument.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryPointTest {
    private static final String ORDER = "(Lshop/Order;)V";
    private static final String ORDERS = "([Lshop/Order;I)J";

    @Test
    void namesEveryOverloadWithoutADescriptor() {
        DeliveryPoint deliveryPoint = DeliveryPoint.parse("shop.Till#handle");
        assertThat(deliveryPoint.names("handle", ORDER)).isTrue();
        assertThat(deliveryPoint.names("handle", ORDERS)).isTrue();
        assertThat(deliveryPoint.names("handleAll", ORDER)).isFalse();
        assertThat(deliveryPoint.names("hand", ORDER)).isFalse();
    }

    @Test
    void namesOneOverloadWithItsDescriptor() {
        DeliveryPoint deliveryPoint = DeliveryPoint.parse("shop.Till#handle" + ORDERS);
        assertThat(deliveryPoint.names("handle", ORDERS)).isTrue();
        assertThat(deliveryPoint.names("handle", ORDER)).isFalse();
        assertThat(deliveryPoint.text()).isEqualTo("shop/Till#handle" + ORDERS);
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
