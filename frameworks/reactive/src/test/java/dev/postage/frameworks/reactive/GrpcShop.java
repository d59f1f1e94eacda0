package dev.postage.frameworks.reactive;

import dev.postage.frameworks.Clients;
import dev.postage.frameworks.Driver;
import dev.postage.frameworks.Work;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/**
 * Serves the same methods on each transport and executor. The interceptor does one unit of work, parsing a message 10 on either side, and
 * each step of a handler 100.
 */
final class GrpcShop {

    private static final List<String> SERVICES =
            List.of("netty.Pooled", "netty.Direct", "local.Pooled", "local.Direct");

    private static final Driver DRIVER = new Driver();

    private final String service;
    private Channel channel;

    private GrpcShop(String service) {
        this.service = service;
    }

    public static void main(String[] arguments) throws Exception {
        for (String service : SERVICES) {
            GrpcShop shop = new GrpcShop(service);
            shop.start();
            shop.send();
        }
    }

    private void start() throws IOException {
        boolean local = service.startsWith("local");
        ServerBuilder<?> server = local
                ? InProcessServerBuilder.forName(service)
                : NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        if (service.endsWith("Direct")) {
            server.directExecutor();
        }
        int port = server.addService(methods())
                .intercept(new Guard())
                .build()
                .start()
                .getPort();
        channel = local
                ? InProcessChannelBuilder.forName(service).build()
                : NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                        .usePlaintext()
                        .build();
    }

    private ServerServiceDefinition methods() {
        return ServerServiceDefinition.builder(service)
                .addMethod(method("Place"), ServerCalls.asyncUnaryCall((order, out) -> answer(out)))
                .addMethod(method("Stock"), ServerCalls.asyncUnaryCall((order, out) -> answer(out)))
                .addMethod(
                        method("Refuse"),
                        ServerCalls.asyncUnaryCall(
                                (order, out) -> DRIVER.later(() -> out.onError(Status.NOT_FOUND.asException()))))
                .addMethod(method("Throw"), ServerCalls.asyncUnaryCall((order, out) -> {
                    throw new IllegalStateException("out of stock");
                }))
                .addMethod(
                        method("Relay"),
                        ServerCalls.asyncUnaryCall(
                                (order, out) -> ClientCalls.asyncUnaryCall(call("Stock"), order, new Echo(out))))
                .addMethod(method("Chat"), ServerCalls.asyncBidiStreamingCall(Echo::new))
                .addMethod(method("Never"), ServerCalls.asyncUnaryCall((order, out) -> {
                    ((ServerCallStreamObserver<Integer>) out).setOnCancelHandler(OtherClients::noticed);
                    OtherClients.noticed();
                }))
                .build();
    }

    private static void answer(StreamObserver<Integer> out) {
        Work.times(100);
        out.onNext(1);
        out.onCompleted();
    }

    private void send() throws InterruptedException {
        Semaphore closed = new Semaphore(0);
        List<String> names = List.of("Place", "Refuse", "Throw", "Relay", "Chat", "Unknown#");
        List<ClientCall<Integer, Integer>> hanging = new ArrayList<>();
        for (int i = 0; i < Clients.TIMES; i++) {
            for (String name : names) {
                begin(name.replace("#", Integer.toString(i)), closed);
            }
            hanging.add(begin("Never", closed));
        }
        closed.acquire(Clients.TIMES * names.size());
        OtherClients.awaitServer();
        hanging.forEach(call -> call.cancel("too slow", null));
        OtherClients.awaitServer();
    }

    private ClientCall<Integer, Integer> begin(String name, Semaphore closed) {
        ClientCall<Integer, Integer> call = call(name);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        closed.release();
                    }
                },
                new Metadata());
        call.request(3);
        IntStream.range(0, name.equals("Chat") ? 3 : 1).forEach(call::sendMessage);
        call.halfClose();
        return call;
    }

    private ClientCall<Integer, Integer> call(String name) {
        return channel.newCall(method(name), CallOptions.DEFAULT);
    }

    private MethodDescriptor<Integer, Integer> method(String name) {
        return MethodDescriptor.newBuilder(new OneByte(), new OneByte())
                .setFullMethodName(service + "/" + name)
                .setType(
                        name.equals("Chat")
                                ? MethodDescriptor.MethodType.BIDI_STREAMING
                                : MethodDescriptor.MethodType.UNARY)
                .build();
    }

    private record Echo(StreamObserver<Integer> out) implements StreamObserver<Integer> {
        @Override
        public void onNext(Integer message) {
            Work.times(100);
            out.onNext(message);
        }

        @Override
        public void onError(Throwable failure) {
            out.onError(failure);
        }

        @Override
        public void onCompleted() {
            out.onCompleted();
        }
    }

    private static final class Guard implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Work.times(1);
            return next.startCall(call, headers);
        }
    }

    private static final class OneByte implements MethodDescriptor.Marshaller<Integer> {
        @Override
        public InputStream stream(Integer message) {
            return new ByteArrayInputStream(new byte[] {message.byteValue()});
        }

        @Override
        public Integer parse(InputStream in) {
            Work.times(10);
            try {
                return in.read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
