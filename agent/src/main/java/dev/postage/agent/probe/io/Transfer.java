package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageIo;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import dev.postage.agent.sites.BuiltInMetric;

/**
 * A call that reads bytes, writes them, or both. It counts only if it moves data: how often a write finds a socket's buffer
 * full depends on timing.
 */
final class Transfer extends Effect {
    private final Endpoint from;
    private final Endpoint to;
    private final Amount amount;

    Transfer(Endpoint from, Endpoint to, Amount amount) {
        this.from = from;
        this.to = to;
        this.amount = amount;
    }

    static Transfer read(Endpoint from, Amount amount) {
        return new Transfer(from, Endpoint.MEMORY, amount);
    }

    static Transfer write(Endpoint to, Amount amount) {
        return new Transfer(Endpoint.MEMORY, to, amount);
    }

    @Override
    boolean fits(MetricCode code, Call call) {
        return amount.fits(code, call) && from.isKnownIn(code) && to.isKnownIn(code);
    }

    @Override
    boolean concerns(int kind) {
        return from.mayBe(kind) || to.mayBe(kind);
    }

    @Override
    void before(MetricCode code, Call call) {
        if (amount.needsOperands || from.mayBe(PostageIo.SOCKET) || to.mayBe(PostageIo.SOCKET)) {
            code.saveOperands(call);
        }
        if (from.mayBe(PostageIo.SOCKET)) {
            report(code, call, from, "reads", "(II)V");
        } else if (to.mayBe(PostageIo.SOCKET)) {
            report(code, call, to, "writes", "(II)V");
        }
    }

    @Override
    void after(MetricCode code, Call call) {
        countBytes(code, call, from, PostageIo.SOCKET, BuiltInMetric.SOCKET_BYTES_READ);
        count(code, call, from, PostageIo.FILE, BuiltInMetric.FILE_READS, BuiltInMetric.FILE_BYTES_READ);
        count(code, call, to, PostageIo.SOCKET, BuiltInMetric.SOCKET_WRITES, BuiltInMetric.SOCKET_BYTES_WRITTEN);
        count(code, call, to, PostageIo.FILE, BuiltInMetric.FILE_WRITES, BuiltInMetric.FILE_BYTES_WRITTEN);
        countExchange(code, call);
    }

    private void countExchange(MetricCode code, Call call) {
        if (from.mayBe(PostageIo.SOCKET)) {
            amount.pushBytes(code, call); // bytes
            report(code, call, from, "read", "(JII)J"); // round trips
            code.add(BuiltInMetric.SOCKET_ROUND_TRIPS); // (empty)
        } else if (to.mayBe(PostageIo.SOCKET)) {
            amount.pushCalls(code, call); // writes
            report(code, call, to, "wrote", "(JII)J"); // delayed writes
            code.add(BuiltInMetric.SOCKET_WRITES_DELAYED); // (empty)
        }
    }

    /** Calls a method of {@code PostageExchanges}, adding the descriptor and its kind to the arguments on the stack. */
    private static void report(MetricCode code, Call call, Endpoint endpoint, String method, String descriptor) {
        SocketEvents.pushDescriptor(code, call);
        endpoint.pushKind(code, call);
        SocketEvents.reportToExchanges(code, method, descriptor);
    }

    private void count(
            MetricCode code, Call call, Endpoint endpoint, int kind, BuiltInMetric calls, BuiltInMetric bytes) {
        if (endpoint.mayBe(kind)) {
            amount.pushCalls(code, call);
            add(code, call, endpoint, kind, calls);
        }
        countBytes(code, call, endpoint, kind, bytes);
    }

    private void countBytes(MetricCode code, Call call, Endpoint endpoint, int kind, BuiltInMetric bytes) {
        if (endpoint.mayBe(kind)) {
            amount.pushBytes(code, call);
            add(code, call, endpoint, kind, bytes);
        }
    }

    /** Stack: ..., amount -> ...; adds it to the metric if the endpoint turns out to be of this kind. */
    private static void add(MetricCode code, Call call, Endpoint endpoint, int kind, BuiltInMetric metric) {
        endpoint.pushKind(code, call); // amount, kind
        code.push(kind); // amount, kind, wanted kind
        BootCalls.call(code, "share", "(JII)J"); // share
        code.add(metric); // (empty)
    }
}
