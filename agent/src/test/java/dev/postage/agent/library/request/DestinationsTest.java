package dev.postage.agent.library.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestinationsTest {

    @ParameterizedTest
    @CsvSource({
        "orders.v2, orders.v2",
        "orders?consumer.prefetchSize=1, orders",
        "replies.0b9f6c1e-5a53-4c0e-9d2b-7f1f3c8a2e44, replies.*",
        "replies.ID:shop-41233-1700000000000-1:1, replies.*",
        "PAID_ORDERS, PAID_ORDERS",
        "AMQ.65A1B2C321D4E5F6, AMQ.*",
        "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-repartition, shop-KSTREAM-AGGREGATE-STATE-STORE-*-repartition"
    })
    void hidesTheGeneratedPartsOfNames(String name, String expected) {
        assertThat(Destinations.stable(name)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "seda://orders?size=100, seda:orders",
        "direct:price, direct:price",
        "paho://shop/orders?password=se@cret, paho:shop/orders",
        "sftp://anna:secret@files.example:22/inbox?delay=5, sftp:*/inbox",
        "sftp://anna:se@cret@files.example/inbox, sftp:files.example/inbox",
        "sftp://anna:se?cret@files.example/inbox, sftp:*",
        "netty://tcp://0.0.0.0:41233?sync=true, netty:tcp://*",
        "mllp://[::1]:41233, mllp:*",
        "google-pubsub://shop:orders, google-pubsub:shop:orders",
        "file:///tmp/junit123/inbox/?delete=true, file:inbox",
        "file://C:\\shop\\inbox, file:inbox"
    })
    void leavesParametersCredentialsAndAddressesOutOfEndpoints(String uri, String expected) {
        assertThat(Destinations.endpoint(uri)).isEqualTo(expected);
    }
}
