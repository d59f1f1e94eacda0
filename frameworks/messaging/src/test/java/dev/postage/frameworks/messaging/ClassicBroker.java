package dev.postage.frameworks.messaging;

import dev.postage.frameworks.Clients;
import org.apache.activemq.broker.BrokerService;

/** An embedded ActiveMQ Classic. */
final class ClassicBroker {

    private final BrokerService broker = new BrokerService();
    private final String url;

    ClassicBroker() throws Exception {
        broker.setPersistent(false);
        broker.setUseJmx(false);
        var connector = broker.addConnector("tcp://" + Clients.HOST + ":0");
        broker.start();
        url = "tcp://" + Clients.HOST + ":" + connector.getConnectUri().getPort();
    }

    String url() {
        return url;
    }

    void stop() throws Exception {
        broker.stop();
    }
}
