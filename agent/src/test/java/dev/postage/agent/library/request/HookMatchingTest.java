package dev.postage.agent.library.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.Mockito.mock;

import dev.postage.agent.library.ClassPattern;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.library.LibraryCheck;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HookMatchingTest {

    private final LibraryCheck check = new LibraryCheck(false);

    @ParameterizedTest
    @CsvSource({
        "org/eclipse/jetty/server/HttpChannel, wiremock/org/eclipse/jetty/server/HttpChannel, true",
        "org/eclipse/jetty/server/HttpChannel, org/sparkproject/jetty/server/HttpChannel, true",
        "org/eclipse/jetty/server/HttpChannel, shop/myjetty/server/HttpChannel, false",
        "org/eclipse/jetty/server/HttpChannel, shop/jetty/server/HttpChannelTest, false",
        "io/netty/channel/Channel, io/grpc/netty/shaded/io/netty/channel/Channel, true",
        "reactor/core/CoreSubscriber, shaded/reactor/core/CoreSubscriber, true",
        "io/vertx/*, shaded/io/vertx/core/Future, true",
        "io/vertx/*, io/quarkus/vertx/Recorder, false",
        "java/util/TimerThread, shop/java/util/TimerThread, false"
    })
    void tellsACopyFromANamesake(String pattern, String className, boolean isCopy) {
        assertThat(new ClassPattern(pattern).withCopies().matches(className)).isEqualTo(isCopy);
    }

    @ParameterizedTest
    @CsvSource({
        "(Lio/netty/channel/Channel;ILjava/lang/String;)V, true",
        "(Lshop/netty/channel/Channel;ILjava/lang/String;)V, true",
        "(Lshop/netty/channel/Channel;JLjava/lang/String;)V, false",
        "(Lshop/netty/channel/Channel;I)V, false",
        "(Lshop/Channel;ILjava/lang/String;)V, false"
    })
    void matchesTheRelocatedTypesOfParameters(String descriptor, boolean fits) {
        Hook hook = Callback.runs("io/netty/util/Task", "run(Lio/netty/channel/Channel;IL");

        assertThat(hook.matches(0, "run", descriptor, Set.of())).isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource({
        "org/sparkproject/jetty/server/HttpChannel, Jetty",
        "io/netty/handler/codec/http/HttpRequestDecoder, Netty",
        "io/micronaut/http/server/RouteExecutor, Micronaut",
        "io/ktor/server/routing/RoutingRoot, Ktor",
        "io/javalin/http/servlet/JavalinServletContext, Javalin"
    })
    void findsTheFrameworkOfAClass(String className, String framework) {
        assertThat(frameworksIn(className)).contains(framework);
    }

    @Test
    void aRelocatedKafkaClientDoesNotHandleItsOwnRecords() {
        String record = "shop/kafka/clients/consumer/ConsumerRecord";

        assertThat(Libraries.mayHandle("shop/Orders", record)).isTrue();

        assertThat(Libraries.mayHandle("shop/kafka/clients/consumer/internals/Fetch", record))
                .isFalse();
    }

    @Test
    void reportsARequiredMethodWhoseParametersHaveChanged() {
        new Hook("web/Server", "serve(I)").required().register("Web", check);

        load("web/Server", "serve", "(I)V");
        assertThat(check.warnings()).isEmpty();
        load("web/Server", "serve", "(J)V");
        assertThat(check.warnings())
                .containsExactly(
                        "Postage does not support this version of Web: web.Server has no method serve with the expected"
                                + " parameters, so its requests may be missing, misnamed or incomplete.");
    }

    @ParameterizedTest
    @CsvSource({
        "org/springframework/transaction/interceptor/TransactionAspectSupport, commitTransactionAfterReturning",
        "io/quarkus/narayana/jta/runtime/interceptor/TransactionalInterceptorBase, endTransaction",
        "reactor/core/publisher/OptimizableOperator, subscribeOrReturn",
        "shop/shaded/netty/util/concurrent/SingleThreadEventExecutor, updateLastExecutionTime",
        "io/smallrye/mutiny/operators/uni/UniMemoizeOp, subscribe",
        "io/smallrye/mutiny/subscription/UniSubscriber, onItem",
        "kotlinx/coroutines/scheduling/CoroutineScheduler$Worker, runWorker",
        "org/apache/kafka/clients/consumer/KafkaShareConsumer, poll"
    })
    void namesAHookedMethodThatAReleaseLacks(String className, String method) {
        var unused = new Hooks(false, check);

        load(className, "renamed", "()V");

        assertThat(check.warnings())
                .anyMatch(warning -> warning.contains(className.replace('/', '.') + " has no method " + method));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/Orders", "reactor/core/publisher/Operators", "io/smallrye/mutiny/Uni"})
    void expectsNothingOfEveryClassOfAPackage(String className) {
        var unused = new Hooks(false, check);

        load(className, "other", "()V");

        assertThat(check.warnings()).isEmpty();
    }

    @Test
    void aWitnessObjectsUntilAnyAlternativeHasBeenFound() {
        Hook newer = new Hook("web/internal/Server", "serve");
        Hook older = new Hook("web/Server", "handle");
        Witness witness = new Witness("web/Response", "send").needs(newer, older);
        newer.register("Web", check);
        older.register("Web", check);

        load("web/core/Server", "serve", "()V");
        load("web/Server", "start", "()V");
        assertThatIllegalStateException()
                .isThrownBy(() -> witness.exit(mock(Call.class)))
                .withMessage("it has no method web.internal.Server.serve that fits");
        load("web/Server", "handle", "()V");
        assertThatNoException().isThrownBy(() -> witness.exit(mock(Call.class)));
        assertThat(check.warnings()).isEmpty();
    }

    private List<String> frameworksIn(String className) {
        Hooks hooks = new Hooks(false, check);
        return Arrays.stream(hooks.in(className, "java/lang/Object"))
                .mapToObj(hooks::frameworkOf)
                .toList();
    }

    private void load(String className, String method, String descriptor) {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_ABSTRACT, className, null, "java/lang/Object", null);
        writer.visitMethod(Opcodes.ACC_ABSTRACT, method, descriptor, null, null);
        check.inspect(className, writer.toByteArray());
    }
}
