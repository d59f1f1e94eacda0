package dev.postage.agent.library;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CallEffectsTest {

    @ParameterizedTest
    @CsvSource({
        "io/micrometer/core/instrument/Metrics, counter, true",
        "com/google/common/base/Preconditions, checkArgument, false",
        "app/Shop, checkout, true",
        "java/util/Arrays, sort, false"
    })
    void tellsWhichStaticCallsMayUseALibrarysState(String owner, String name, boolean uses) {
        assertThat(CallEffects.mayUseLibraryState(owner, name)).isEqualTo(uses);
    }

    @ParameterizedTest
    @CsvSource({
        "java.util.logging.Logger, true",
        "ch.qos.logback.classic.Logger, true",
        "java.util.logging.MemoryHandler, false",
        "shop.logging.AuditLogger, false",
        "shop.logback.AuditLogger, false"
    })
    void takesOnlyTheClassesOfLibrariesForLoggers(String name, boolean logger) {
        assertThat(CallEffects.isLogger(name)).isEqualTo(logger);
    }

    @ParameterizedTest
    @CsvSource({
        "java/time/Instant, now, true, true",
        "java/time/Instant, parse, true, false",
        "java/lang/Thread, start, false, true",
        "java/util/regex/Matcher, start, false, false",
        "app/Bus, sendAll, false, true",
        "app/Mail, sender, false, false",
        "java/lang/ThreadLocal, get, false, true",
        "java/util/Locale, setDefault, true, true",
        "java/util/Calendar, setTime, false, false",
        "org/slf4j/Logger, warn, false, true",
        "java/util/logging/Logger, addHandler, false, true",
        "org/slf4j/Logger, isInfoEnabled, false, false",
        "org/slf4j/Logger, debug, false, false"
    })
    void tellsWhichCallsReachBeyondTheirOperands(String owner, String name, boolean isStatic, boolean hidden) {
        assertThat(CallEffects.hasHiddenEffect(owner, name, isStatic)).isEqualTo(hidden);
    }

    @ParameterizedTest
    @CsvSource({
        "java/lang/Thread, sleep, true",
        "java/sql/Connection, rollback, true",
        "java/nio/file/Files, writeString, true",
        "java/nio/file/Files, exists, false",
        "java/io/FileWriter, <init>, true",
        "java/io/StringWriter, write, false"
    })
    void tellsWhichCallsOutdateEarlierResults(String owner, String name, boolean barrier) {
        assertThat(CallEffects.isBarrier(owner, name)).isEqualTo(barrier);
    }

    @ParameterizedTest
    @CsvSource({"java/util/Map, get, true", "app/Catalogue, get, false", "java/lang/String, split, false"})
    void skipsOnlyTheCheapCallsOfTheJdk(String owner, String name, boolean skipped) {
        assertThat(CallEffects.isPlumbing(owner, name)).isEqualTo(skipped);
    }
}
