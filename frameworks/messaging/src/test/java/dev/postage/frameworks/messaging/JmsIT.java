package dev.postage.frameworks.messaging;

import static dev.postage.frameworks.messaging.JmsShop.MESSAGES;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Row;
import java.nio.file.Path;
import java.util.Map;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyAcceptor;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JmsIT {

    private static final String CLASSIC = "org.apache.activemq.ActiveMQConnectionFactory";
    private static final String ARTEMIS = "org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void namesTheListenersOfActiveMqClassicByDestination(Versions versions) throws Exception {
        var broker = new ClassicBroker();
        try {
            assertRows(
                    versions.run(JmsShop.class, folder, CLASSIC, broker.url()).rows(folder));
        } finally {
            broker.stop();
        }
    }

    @ParameterizedTest
    @EnumSource
    void namesTheListenersOfArtemisByDestination(Versions versions) throws Exception {
        var configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration("clients", "tcp://" + Clients.HOST + ":0");
        configuration.setBrokerInstance(folder.toFile());
        ActiveMQServer broker = ActiveMQServers.newActiveMQServer(configuration, false);
        broker.start();
        try {
            int port = ((NettyAcceptor) broker.getRemotingService().getAcceptor("clients")).getActualPort();
            String url = "tcp://" + Clients.HOST + ":" + port;
            assertRows(versions.run(JmsShop.class, folder, ARTEMIS, url).rows(folder));
        } finally {
            broker.stop();
        }
    }

    private static void assertRows(Map<String, Row> rows) {
        Row usual = Row.each(MESSAGES, 110);
        assertThat(rows)
                .containsOnly(
                        entry("JMS class", usual),
                        entry("JMS lambda", usual),
                        entry("JMS reference", usual),
                        entry("JMS later", usual),
                        entry("JMS news", Row.each(MESSAGES, 111)),
                        entry("JMS (temporary)", Row.each(2 * MESSAGES, 110)),
                        entry("JMS replies.*", Row.each(2 * MESSAGES, 110)),
                        entry("JMS contained", usual),
                        entry("JMS aware", usual),
                        entry("JMS adapted", usual),
                        entry("JMS failing (failed)", usual),
                        entry("polled", usual),
                        entry("onMessage", usual),
                        entry("wrapped", usual));
    }
}
