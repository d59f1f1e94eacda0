package dev.postage.agent.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScaffoldingTest {

    @ParameterizedTest
    @CsvSource({
        "org/slf4j/Logger, info, true",
        "org/slf4j/Logger, atDebug, true",
        "org/slf4j/spi/LoggingEventBuilder, log, true",
        "shaded/org/slf4j/Logger, warn, true",
        "org/apache/logging/log4j/Logger, error, true",
        "org/jboss/logging/Logger, infof, true",
        "java/util/logging/Logger, warning, true",
        "java/lang/System$Logger, log, true",
        "java/io/PrintStream, println, true",
        "java/io/PrintStream, write, false",
        "java/util/logging/Logger, addHandler, false",
        "shop/blogging/Posts, attachments, false",
        "shop/logging/AuditLogger, info, false",
        "shop/slf4j/Bridge, log, false",
        "shop/event/LoggingListener, error, false"
    })
    void takesOnlyCallsOfKnownLibrariesForLogLines(String owner, String method, boolean logs) {
        assertThat(Scaffolding.logs(owner, method)).isEqualTo(logs);
    }

    @ParameterizedTest
    @CsvSource({
        "java/lang/String, formatted, true",
        "java/lang/invoke/StringConcatFactory, makeConcatWithConstants, true",
        "java/lang/String, split, false",
        "shop/Receipt, format, false"
    })
    void takesOnlyTheJdksMethodsForFormatting(String owner, String method, boolean formats) {
        assertThat(Scaffolding.formats(owner, method)).isEqualTo(formats);
    }

    @ParameterizedTest
    @CsvSource({
        "shop/Stock$MockitoMock$x1, true, false",
        "org/mockito/internal/handler/MockHandlerImpl, true, true",
        "org/apache/maven/surefire/api/report/ConsoleOutputCapture$ForwardingPrintStream, true, false",
        "org/mockito/Mockito, false, false",
        "shop/MockHandlerImpl, false, false",
        "handle, false, false"
    })
    void recognisesTheWaysIntoScaffolding(String className, boolean entry, boolean answers) {
        assertThat(Scaffolding.isEntry(className)).isEqualTo(entry);
        assertThat(Scaffolding.answersMock(className, "handle")).isEqualTo(answers);
    }

    @ParameterizedTest
    @CsvSource({
        "com/fasterxml/jackson/databind/ObjectMapper, false, true, false",
        "org/assertj/core/api/Assertions, true, false, false",
        "java/util/stream/Stream, false, true, false",
        "java/util/stream/Stream, true, false, false",
        "java/sql/Statement, false, false, true",
        "shop/junit/Report, true, true, false"
    })
    void tellsWhichCallsOfATestMayDoTheMainCodesWork(String owner, boolean isStatic, boolean runs, boolean forwards) {
        assertThat(Scaffolding.mayRunProduction(owner, isStatic)).isEqualTo(runs);
        assertThat(Scaffolding.mayForward(owner)).isEqualTo(forwards);
    }

    @ParameterizedTest
    @CsvSource({
        "Lorg/junit/jupiter/api/BeforeEach;, prepare, true",
        "Lorg/junit/jupiter/api/BeforeAll;, prepare, true",
        "Lorg/junit/AfterClass;, stop, true",
        "Lorg/testng/annotations/BeforeSuite;, start, true",
        "Lorg/testng/annotations/DataProvider;, prices, false",
        ", setupSpec, true",
        ", before, true",
        "Lorg/junit/jupiter/api/Test;, setUp, false",
        ", setUp, true",
        ", setUpShop, false"
    })
    void recognisesSetUpByItsAnnotationOrElseByItsName(String annotation, String name, boolean setUp) {
        assertThat(Scaffolding.isSetUp(annotation == null ? Set.of() : Set.of(annotation), name))
                .isEqualTo(setUp);
    }

    @ParameterizedTest
    @CsvSource({"shop/AbstractShop, true", "shop/ShopFixture, true", "shop/ShopTest$Fake, false", "Test/Shop, false"})
    void recognisesTheSuperclassesOfTestsByTheirNames(String className, boolean holds) {
        assertThat(Scaffolding.mayHoldFixtures(className)).isEqualTo(holds);
    }

    @ParameterizedTest
    @CsvSource({
        "java/util/concurrent/BlockingQueue, take, true",
        "java/util/ArrayDeque, poll, false",
        "java/net/ServerSocket, accept, true",
        "shop/Visitor, accept, false"
    })
    void recognisesWaitingForInput(String owner, String method, boolean polls) {
        assertThat(Scaffolding.polls(owner, method)).isEqualTo(polls);
    }
}
