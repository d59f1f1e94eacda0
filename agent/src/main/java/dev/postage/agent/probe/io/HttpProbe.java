package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.classfile.DeclaredMethods;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.HttpClients;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import jdk.internal.misc.Unsafe;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts outgoing HTTP calls where the {@linkplain HttpClients clients} accept them.
 *
 * <p>A call counts on the thread that starts it, even if it fails or is answered from the client's cache. A gRPC stream
 * is one call. Apache HttpClient's pipelined requests and leased endpoints are missed.
 */
public final class HttpProbe implements Probe {
    private final Optional<MetricEmitter> urlConnection = Optional.of(new FirstUse());

    /** The internal name of a client's class that lacks the expected members; empty if there is none. */
    private volatile String unknownVersion = "";

    /** Initialises the classes that instrumenting needs. */
    public HttpProbe() {
        Unsafe.getUnsafe().ensureClassInitialized(HttpClients.class);
        Unsafe.getUnsafe().ensureClassInitialized(EachCall.class);
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        if (type.name().equals(HttpClients.URL_CONNECTION)) {
            return isSupported(type.name(), type.reader()) ? urlConnection : Optional.empty();
        }
        Optional<HttpClients.Entry> entry = HttpClients.entryOf(type.name());
        return entry.isPresent() ? Optional.of(new EachCall(entry.get())) : Optional.empty();
    }

    @Override
    public void inspect(String className, ClassReader reader) {
        if (!isSupported(className, reader)) {
            unknownVersion = className;
        }
    }

    /** True for a class that belongs to no client. */
    private static boolean isSupported(String className, ClassReader reader) {
        if (className.equals(HttpClients.URL_CONNECTION)) {
            return new DeclaredMethods(reader).declaresField(HttpClients.URL_CONNECTION_STARTED, "Z");
        }
        Optional<HttpClients.Entry> entry = HttpClients.entryOf(className);
        if (entry.isEmpty()) {
            return true;
        }
        DeclaredMethods declared = new DeclaredMethods(reader);
        for (String method : entry.get().methods()) {
            if (!declared.declares(method, entry.get().descriptorPart())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        if (metric != BuiltInMetric.HTTP_CALLS) {
            return "";
        }
        if (!unknownVersion.isEmpty()) {
            return "Postage cannot count the calls of this version of " + unknownVersion.replace('/', '.') + ".";
        }
        for (Class<?> type : loadedClasses) {
            Optional<String> client = HttpClients.unsupported(type.getName());
            if (client.isPresent() && !Unsafe.getUnsafe().shouldBeInitialized(type)) {
                return "The program uses " + client.get() + ", whose calls Postage cannot count.";
            }
        }
        return "";
    }

    private static final class EachCall implements MetricEmitter {
        private final HttpClients.Entry entry;

        EachCall(HttpClients.Entry entry) {
            this.entry = entry;
        }

        @Override
        public boolean instruments(int access, String name, String descriptor) {
            for (String method : entry.methods()) {
                if (method.equals(name)) {
                    return (access & Opcodes.ACC_BRIDGE) == 0 && descriptor.contains(entry.descriptorPart());
                }
            }
            return false;
        }

        @Override
        public void onEntry(MetricCode code) {
            code.increment(BuiltInMetric.HTTP_CALLS);
        }
    }

    /** Counts an {@code HttpURLConnection} once, although each look at its response asks for the input stream again. */
    private static final class FirstUse implements MetricEmitter {
        @Override
        public boolean instruments(int access, String name, String descriptor) {
            return (access & Opcodes.ACC_STATIC) == 0 && HttpClients.startsUrlConnection(name);
        }

        @Override
        public void onEntry(MetricCode code) {
            MethodVisitor mv = code.visitor();
            mv.visitVarInsn(Opcodes.ALOAD, 0); // this
            mv.visitFieldInsn(
                    Opcodes.GETFIELD, HttpClients.URL_CONNECTION, HttpClients.URL_CONNECTION_STARTED, "Z"); // started
            code.push(1); // started, 1
            mv.visitInsn(Opcodes.IXOR); // first
            mv.visitInsn(Opcodes.I2L); // first
            code.add(BuiltInMetric.HTTP_CALLS); // (empty)
        }
    }
}
