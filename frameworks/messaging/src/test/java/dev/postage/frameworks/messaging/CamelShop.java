package dev.postage.frameworks.messaging;

import com.sun.net.httpserver.HttpServer;
import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Work;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.AsyncProcessorSupport;

/** Camel routes of each kind. The arguments are the addresses of Kafka and ActiveMQ, and whether Camel can take batches from Kafka. */
final class CamelShop extends RouteBuilder {

    static final int MESSAGES = PlainConsumers.RECORDS;
    static final int BATCH = 4;

    private static final List<String> FED =
            List.of("seda:orders", "seda:quotes", "seda:parts", "seda:retrying", "seda:failing", "jms:refunds");
    private static final Semaphore DONE = new Semaphore(0);
    private static final BlockingQueue<AsyncCallback> ASKED = new LinkedBlockingQueue<>();

    private final String kafka;
    private final boolean batches;

    private CamelShop(String kafka, boolean batches) {
        this.kafka = "?autoOffsetReset=earliest&brokers=" + kafka + "&groupId=" + UUID.randomUUID();
        this.batches = batches;
    }

    public static void main(String[] arguments) throws Exception {
        new Thread(CamelShop::answer).start();
        var routes = new CamelShop(arguments[0], Boolean.parseBoolean(arguments[2]));
        var camel = new DefaultCamelContext();
        camel.getRegistry().bind("broker", new ActiveMQConnectionFactory(arguments[1]));
        camel.addRoutes(routes);
        camel.start();
        ProducerTemplate template = camel.createProducerTemplate();
        URI endpoint = serve(template);
        for (int i = 0; i < MESSAGES; i++) {
            FED.forEach(uri -> template.sendBody(uri, "tea,milk"));
            endpoint.toURL().openStream().close();
        }
        DONE.acquire((FED.size() + (routes.batches ? 4 : 3)) * MESSAGES);
    }

    @Override
    public void configure() {
        from("seda:orders?size=100")
                .process(work(1))
                .to("direct:price")
                .threads(2)
                .process(last(100));
        from("direct:price").process(work(10));
        from("seda:quotes").routeId("quoting").to("direct:ask");
        from("direct:ask")
                .process(work(1))
                .process(new Remote())
                .to("direct:price")
                .process(last(100));
        from("seda:parts")
                .split(body(), CamelShop::merge)
                .parallelProcessing()
                .to("direct:price")
                .end()
                .process(last(100));
        from("seda:retrying")
                .errorHandler(defaultErrorHandler().maximumRedeliveries(1))
                .process(new Remote())
                .process(last(100));
        from("seda:failing").process(last(100)).throwException(new IllegalStateException("out of stock"));
        from("timer:tick?delay=0&period=1&repeatCount=" + MESSAGES).process(last(100));
        from("jms:refunds?asyncConsumer=true").to("direct:ask");
        from("kafka:orders" + kafka).routeId("ordering").to("direct:ask");
        if (batches) {
            from("kafka:bulk" + kafka + "-bulk&batching=true&maxPollRecords=" + BATCH)
                    .split(body())
                    .process(last(100));
        }
    }

    private static URI serve(ProducerTemplate template) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/quote", exchange -> {
            template.sendBody("direct:ask", "tea");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        return URI.create("http://" + Clients.HOST + ":" + server.getAddress().getPort() + "/quote");
    }

    private static Exchange merge(Exchange merged, Exchange part) {
        Work.times(1);
        return part;
    }

    private static Processor work(int units) {
        return exchange -> Work.times(units);
    }

    private static Processor last(int units) {
        return exchange -> {
            Work.times(units);
            DONE.release();
        };
    }

    private static void answer() {
        try {
            while (true) {
                ASKED.take().done(false);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Like an asynchronous client, this continues the route on a thread of its own, to which it hands no task. */
    private static final class Remote extends AsyncProcessorSupport {
        @Override
        public boolean process(Exchange exchange, AsyncCallback callback) {
            ASKED.add(callback);
            return false;
        }
    }
}
