package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class OwnCodeTest {
    private final OwnCode own = of(Map.of(Fingerprint.PACKAGES, "com.acme org.split.Patch"));

    private static OwnCode of(Map<String, String> conditions) {
        return OwnCode.of(new Fingerprint(new TreeMap<>(conditions)));
    }

    @Test
    void containsSubpackagesNestedClassesAndClassesInNoPackage() {
        assertThat(List.of("com.acme.Till", "com.acme.tax.Rate", "org.split.Patch", "org.split.Patch$1", "Main"))
                .allMatch(own::contains);
        assertThat(own.contains("org.split.Patch[]")).isTrue();
    }

    @Test
    void matchesOnlyWholeNames() {
        assertThat(List.of("com.acmecorp.Till", "org.split.Patcher", "org.split.Other", "java.lang.String"))
                .noneMatch(own::contains);
    }

    @Test
    void containsOnlyClassesInNoPackageIfNoneIsListed() {
        assertThat(of(Map.of()).contains("Main")).isTrue();
        assertThat(of(Map.of()).contains("com.acme.Till")).isFalse();
    }

    @Test
    void declaresNeitherSumsNorTypes() {
        assertThat(own.declares(new MethodKey("com.acme.Till", "add", "()V"))).isTrue();
        assertThat(own.declares(new MethodKey("kotlin", "*", ""))).isFalse();
        assertThat(own.declares(MethodKey.allocated("byte[]"))).isFalse();
    }
}
