package dev.postage.report.files.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a library's versions are told apart when its releases are chosen for a comparison. */
final class VersionTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # version,         pre-release, variant
            2.17.1,            false,       ''
            4.1.100.Final,     false,       ''
            1.1.1b,            false,       ''
            6.0.0-M1,          true,        ''
            2.0.0-RC2,         true,        ''
            3.0-SNAPSHOT,      true,        ''
            33.0.0-android,    false,       android
            12.4.2.jre11,      false,       jre11
            1.0-jdk-17,        false,       jdk-17
            1.0-groovy-4.0,    false,       groovy-4.0
            1.0-redhat-00002,  false,       redhat
            2.4-M1-groovy-4.0, true,        groovy-4.0
            """)
    void recognisesPreReleasesAndVariants(String text, boolean preRelease, String variant) {
        assertThat(new Version(text).isPreRelease()).isEqualTo(preRelease);
        assertThat(new Version(text).variant()).isEqualTo(variant);
    }

    @Test
    void ordersReleasesAsMavenDoes() {
        assertThat(Stream.of("1.10", "1.9", "1.10-RC1")
                        .map(Version::new)
                        .sorted()
                        .map(Version::text))
                .containsExactly("1.9", "1.10-RC1", "1.10");
    }
}
