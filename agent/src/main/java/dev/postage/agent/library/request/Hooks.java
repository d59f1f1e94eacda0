package dev.postage.agent.library.request;

import dev.postage.agent.library.LibraryCheck;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The hooks of all frameworks. Instrumented code refers to them by number. Immutable. */
public final class Hooks {

    /**
     * The version of the rules that give work to rows. A service is measured by the version in its baseline, whose rows thereby keep their
     * names and their work. Raise it once per release that adds a row, renames one, or moves work between them.
     */
    public static final int ROWS_VERSION = 3;

    private final List<String> frameworks = new ArrayList<>();

    /** An array, because it is read for every class and request, and the JDK's lists are instrumented. */
    private final Hook[] hooks;

    private final boolean withListeners;
    private final int version;

    /**
     * @param withListeners whether listeners need a hook, because they are no delivery points in this JVM
     * @param version from 1 to {@link #ROWS_VERSION}
     */
    public Hooks(boolean withListeners, int version, LibraryCheck check) {
        this.withListeners = withListeners;
        this.version = version;
        List<Hook> all = new ArrayList<>();
        RowsVersion rules = new RowsVersion(version);
        for (Framework framework : frameworks(withListeners, rules)) {
            for (Hook hook : framework.since() <= version ? framework.hooks() : List.<Hook>of()) {
                all.add(hook);
                frameworks.add(framework.name());
                if (rules.matchesOtherNames()) {
                    hook.includeCopies();
                }
                hook.register(framework.name(), check);
            }
        }
        hooks = all.toArray(new Hook[0]);
    }

    private static List<Framework> frameworks(boolean withListeners, RowsVersion version) {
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
                new Jetty(version),
                new JmsListeners(),
                new KafkaConsumers(version),
                new KafkaStreams(),
                new Ktor(),
                new Micronaut(),
                new Mutiny(),
                new NettyHttp(),
                new NettyTasks(),
                new QuarkusRest(),
                new RabbitConsumers(version),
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

    /** The {@linkplain #ROWS_VERSION version of the rows} that these hooks give. */
    public int version() {
        return version;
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
