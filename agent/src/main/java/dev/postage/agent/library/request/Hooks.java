package dev.postage.agent.library.request;

import dev.postage.agent.library.LibraryCheck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The hooks of all frameworks. Instrumented code refers to them by number. Immutable. */
public final class Hooks {

    private final List<String> frameworks = new ArrayList<>();

    /** An array, because it is read for every class and request, and the JDK's lists are instrumented. */
    private final Hook[] hooks;

    private final boolean withListeners;

    /** @param withListeners whether listeners need a hook, because they are not delivery points in this JVM */
    public Hooks(boolean withListeners, LibraryCheck check) {
        this.withListeners = withListeners;
        List<Hook> all = new ArrayList<>();
        for (Framework framework : frameworks(withListeners)) {
            for (Hook hook : framework.hooks()) {
                all.add(hook);
                frameworks.add(framework.name());
                hook.register(framework.name(), check);
            }
        }
        hooks = all.toArray(new Hook[0]);
    }

    private static List<Framework> frameworks(boolean withListeners) {
        return List.of(
                new AnnotatedMethods(withListeners),
                new CamelRoutes(),
                new Coroutines(),
                new Grizzly(),
                new Grpc(),
                new Javalin(),
                new JdkConcurrency(),
                new JdkHttpServer(),
                new Jersey(),
                new Jetty(),
                new JmsListeners(),
                new KafkaConsumers(),
                new KafkaStreams(),
                new Ktor(),
                new Micronaut(),
                new Mutiny(),
                new NettyHttp(),
                new NettyTasks(),
                new QuarkusRest(),
                new RabbitConsumers(),
                new Reactor(),
                new ReactorNetty(),
                new Resteasy(),
                new SpringBatches(),
                new SpringMvc(),
                new Tomcat(),
                new Transactions(),
                new Undertow(),
                new VertxServer(),
                new VertxTasks(),
                new VertxWeb(),
                new WebFlux());
    }

    /** The numbers of the hooks that may match in a class. Names are internal, and the superclass may be null. */
    public int[] in(String className, String superName) {
        int[] numbers = new int[hooks.length];
        int size = 0;
        for (int i = 0; i < hooks.length; i++) {
            if (hooks[i].appliesTo(className, superName)) {
                numbers[size++] = i;
            }
        }
        return Arrays.copyOf(numbers, size);
    }

    /** Whether listeners have a hook. */
    public boolean includesListeners() {
        return withListeners;
    }

    /** The hook with this number. */
    public Hook get(int number) {
        return hooks[number];
    }

    /** The name of that hook's framework. */
    public String frameworkOf(int number) {
        return frameworks.get(number);
    }

    /** Whether the class, named with slashes, is the JDK's. Hooks that apply to any class leave those out, so that they stay cacheable. */
    static boolean isJdk(String className) {
        return className.startsWith("java/") || className.startsWith("jdk/") || className.startsWith("sun/");
    }
}
