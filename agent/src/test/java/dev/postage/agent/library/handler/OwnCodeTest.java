package dev.postage.agent.library.handler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OwnCodeTest {

    @ParameterizedTest
    @CsvSource({
        "App, Orders, shop/Orders",
        "shop.App, shop/orders/Listener, shopping/Listener",
        "com.acme.shop.App, com/acme/billing/Listener, com/other/Listener",
        "io.github.ann.App, io/github/ann/shop/Listener, io/github/bob/Listener",
        "org.apache.App, org/apache/Listener, org/other/Listener"
    })
    void isTheOrganisationOfTheMainClass(String mainClass, String own, String other) {
        OwnCode code = OwnCode.around(mainClass).orElseThrow();

        assertThat(code.contains(own)).isTrue();
        assertThat(code.contains(other)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "org.apache.maven.surefire.booter.ForkedBooter",
                "worker.org.gradle.process.internal.worker.GradleWorkerMain",
                "io.ktor.server.netty.EngineMain"
            })
    void isUnknownIfTheMainClassRunsOtherCode(String mainClass) {
        assertThat(OwnCode.around(mainClass)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop/Orders$$Lambda$12, true",
        "shop/Orders$1, true",
        "shop/Orders$$SpringCGLIB$$0, false",
        "shop/$Orders$Definition$Exec, false",
        "shop/Orders_ClientProxy, false",
        "shop/org/eclipse/jetty/server/Server, false"
    })
    void leavesOutGeneratedAndRelocatedClasses(String className, boolean own) {
        assertThat(OwnCode.of(List.of("shop")).orElseThrow().contains(className))
                .isEqualTo(own);
    }
}
