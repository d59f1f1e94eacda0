package dev.postage.agent.traces;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.mockito.MockedStatic;
import org.mockito.Mockito;
import org.springframework.aop.framework.ProxyFactory;

/** Calls methods through the proxies of Spring and the mocks of Mockito. Its argument is a jar that it opens a loader for. */
// the program is there to call its mocks
@SuppressWarnings("DirectInvocationOnMock")
public final class ProxiedCallsProgram {
    private static final List<Object> KEPT = new ArrayList<>();

    private ProxiedCallsProgram() {}

    public static void main(String[] arguments) throws Exception {
        Orders byInterface = (Orders) advised(false);
        Orders bySubclass = (Orders) advised(true);
        byInterface.place();
        bySubclass.place();
        bySubclass.place();

        Mockito.mock(Mail.class).send("to an interface", 1);
        Mockito.mock(Smtp.class).send("to an inline mock", 2);
        Mockito.spy(new Smtp()).send("to a spy", 3);
        new Smtp().send("to a real one", 4);
        try (MockedStatic<Smtp> mocked = Mockito.mockStatic(Smtp.class)) {
            KEPT.add(mocked);
            Smtp.connect();
        }
        Smtp.connect();

        new Excluded().audit();
        ClassLoader plugIn =
                new URLClassLoader(new URL[] {Path.of(arguments[0]).toUri().toURL()}, null);
        KEPT.add(plugIn.loadClass("plugin.Loaded"));
        // compiled after the Java sources
        Class.forName("dev.postage.agent.traces.SuspendCallsProgram")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }

    private static Object advised(boolean bySubclass) {
        ProxyFactory factory = new ProxyFactory(new OrderService());
        factory.setProxyTargetClass(bySubclass);
        factory.addAdvice((MethodInterceptor) invocation -> invocation.proceed());
        return factory.getProxy();
    }

    public interface Orders {
        void place();
    }

    public static class OrderService implements Orders {
        @Override
        public void place() {
            KEPT.add(this);
        }
    }

    public interface Mail {
        void send(String text, long number);
    }

    public static final class Smtp implements Mail {
        @Override
        public void send(String text, long number) {
            KEPT.add(text);
        }

        static void connect() {
            KEPT.add("connected");
        }
    }

    interface Audit {
        void audit();
    }

    static final class Excluded implements Audit {
        @Override
        public void audit() {
            KEPT.add(this);
        }
    }
}
