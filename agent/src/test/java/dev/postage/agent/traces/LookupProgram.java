package dev.postage.agent.traces;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;

/** Defines a class through a lookup, as Spring and Mockito define their proxies, and runs it once. */
public final class LookupProgram {
    static int length;

    private LookupProgram() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        try (InputStream in = LookupProgram.class.getResourceAsStream("LookupProgram$Proxy.class")) {
            Class<?> proxy = MethodHandles.lookup().defineClass(in.readAllBytes());
            ((Runnable) proxy.getConstructor().newInstance()).run();
        }
    }

    /** Is never loaded from the class path. */
    public static final class Proxy implements Runnable {
        /** 5 instructions and one array of 32 bytes. */
        @Override
        public void run() {
            length = new int[4].length;
        }
    }
}
