package dev.postage.report.measure.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainersTest {
    @ParameterizedTest
    @CsvSource({
        "java.util.HashMap$Node, true",
        "java.util.concurrent.atomic.AtomicReference, true",
        "java.lang.ref.SoftReference, true",
        "java.nio.HeapByteBuffer, true",
        "java.lang.ThreadLocal$ThreadLocalMap, true",
        "shaded.com.google.common.cache.LocalCache, true",
        "com.github.benmanes.caffeine.cache.BoundedLocalCache, true",
        "scala.collection.mutable.HashMap, true",
        "org.apache.commons.collections4.map.LRUMap, true",
        "java.util.logging.Logger, false",
        "java.lang.Thread, false",
        "com.google.common.eventbus.EventBus, false",
        "com.acme.collections.Invoices, false"
    })
    void recognisesTheInsidesOfWellKnownCollectionsBuffersAndWrappers(String className, boolean container) {
        assertThat(new Containers(List.of()).contains(className)).isEqualTo(container);
    }

    @ParameterizedTest
    @CsvSource({
        "java.lang.PostageCounters, true",
        "dev.postage.agent.Agent, true",
        "dev.postage.junit.CostExtension, true",
        "dev.postage.junit.samples.Shop, false",
        "dev.postage.fixtures.Shop, false"
    })
    void tellsPostageFromTheProgramsThatItMeasures(String className, boolean postage) {
        assertThat(Containers.isPostage(className)).isEqualTo(postage);
    }

    @ParameterizedTest
    @CsvSource({
        "java.lang.Thread, true",
        "jdk.internal.misc.VM, true",
        "sun.nio.ch.Util, true",
        "com.sun.net.httpserver.Headers, true",
        "javassist.ClassPool, false",
        "com.acme.java.Shop, false"
    })
    void tellsTheJdkFromPackagesWithSimilarNames(String className, boolean jdk) {
        assertThat(Containers.isJdk(className)).isEqualTo(jdk);
    }
}
