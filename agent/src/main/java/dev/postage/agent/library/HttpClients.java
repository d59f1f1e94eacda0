package dev.postage.agent.library;

import java.util.Optional;

/** The methods in which HTTP clients accept a call. Each runs once per call and on the caller's thread, even in an asynchronous client. */
public final class HttpClients {
    /** The JDK's {@code HttpURLConnection}, and the superclass of the one for HTTPS. It has no method that runs once per call. */
    public static final String URL_CONNECTION = "sun/net/www/protocol/http/HttpURLConnection";

    /** The boolean field that is set by the first method that {@linkplain #startsUrlConnection starts} such a connection. */
    public static final String URL_CONNECTION_STARTED = "connecting";

    private static final String APACHE_4 = "org/apache/http/impl/";
    private static final String APACHE_5 = "org/apache/hc/client5/http/impl/";
    private static final String ANY = "(";

    /** An array, because it is read for every class and the JDK's lists are instrumented. */
    private static final Entry[] ENTRIES = {
        new Entry("jdk/internal/net/http/MultiExchange", ANY, "responseAsync"),
        new Entry(APACHE_4 + "client/InternalHttpClient", ANY, "doExecute"),
        new Entry(APACHE_4 + "client/MinimalHttpClient", ANY, "doExecute"),
        new Entry(APACHE_4 + "client/AbstractHttpClient", ANY, "doExecute"),
        new Entry(APACHE_4 + "nio/client/DefaultClientExchangeHandlerImpl", ANY, "start"),
        new Entry(APACHE_4 + "nio/client/MinimalClientExchangeHandlerImpl", ANY, "start"),
        new Entry(APACHE_5 + "classic/InternalHttpClient", ANY, "doExecute"),
        new Entry(APACHE_5 + "classic/MinimalHttpClient", ANY, "doExecute"),
        new Entry(APACHE_5 + "async/InternalAbstractHttpAsyncClient", ANY, "doExecute"),
        new Entry(APACHE_5 + "async/MinimalHttpAsyncClient", "/HandlerFactory;", "execute"),
        new Entry(APACHE_5 + "async/MinimalH2AsyncClient", "/HandlerFactory;", "execute"),
        new Entry("okhttp3/RealCall", ANY, "execute", "enqueue"),
        new Entry("okhttp3/internal/connection/RealCall", ANY, "execute", "enqueue"),
        new Entry("reactor/netty/http/client/HttpClientConnect$MonoHttpConnect", ANY, "subscribe"),
        // a request and its redirects share a conversation
        new Entry("org/eclipse/jetty/client/HttpClient", ANY, "newConversation"),
        new Entry("io/vertx/core/http/impl/HttpClientImpl", "/RequestOptions;", "doRequest"),
        // not ClientCallImpl.start, which another thread calls if the server's name is still being resolved
        new Entry("io/grpc/internal/ManagedChannelImpl$RealChannel", ANY, "newCall")
    };

    private HttpClients() {}

    /**
     * The methods of a class that accept calls. Copies that were relocated under a prefix match too.
     *
     * @param className internal name with slashes
     */
    public static Optional<Entry> entryOf(String className) {
        for (Entry entry : ENTRIES) {
            if (className.endsWith(entry.owner)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Whether this method of {@link #URL_CONNECTION} starts its call, unless another one already has. */
    public static boolean startsUrlConnection(String method) {
        return method.equals("connect") || method.equals("getOutputStream") || method.equals("getInputStream");
    }

    /**
     * The unsupported client that has made a call if this class is initialised.
     *
     * @param className binary name with dots
     */
    public static Optional<String> unsupported(String className) {
        return switch (className) {
            case "org.asynchttpclient.netty.NettyResponseFuture" -> Optional.of("AsyncHttpClient");
            case "com.linecorp.armeria.internal.client.DefaultClientRequestContext" -> Optional.of("Armeria's client");
            case "io.ktor.client.engine.cio.Endpoint" -> Optional.of("Ktor's CIO engine");
            case "software.amazon.awssdk.http.nio.netty.internal.NettyRequestExecutor" ->
                Optional.of("the AWS SDK's Netty client");
            default -> Optional.empty();
        };
    }

    /** The methods of one class that accept calls. */
    public static final class Entry {
        private final String owner;
        private final String descriptorPart;
        private final String[] methods;

        private Entry(String owner, String descriptorPart, String... methods) {
            this.owner = owner;
            this.descriptorPart = descriptorPart;
            this.methods = methods;
        }

        /** Their names. */
        public String[] methods() {
            return methods.clone();
        }

        /** A part of their descriptors that other overloads lack. */
        public String descriptorPart() {
            return descriptorPart;
        }
    }
}
