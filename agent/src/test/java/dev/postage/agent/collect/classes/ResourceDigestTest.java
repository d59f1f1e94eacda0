package dev.postage.agent.collect.classes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResourceDigestTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at=2026-01-02T03:04:05Z          | at=2027-11-12T13:14:15.123Z
            at=2026-01-02T03\\:04\\:05+0100  | at=2026-01-02T03\\:05\\:06+0100
            v=1.0 (02.01.2026 03:04)         | v=1.0 (03.01.2026 13:14)
            v=1.0-20260102-0304              | v=1.0-20260102-0305
            at=1798723596000                 | at=1798723597123
            at=Thu Dec 31 13:26:36 UTC 2026  | at=Fri Jan 01 01:02:03 UTC 2027
            app.build.date=2026-01-02        | app.build.date=2026-01-03
            git.commit.id=abc1234            | git.commit.id=def5678
            """)
    void aStampIsNoChangeAndHidesNone(String one, String other) throws IOException {
        assertThat(digest(one + "\nbatch=10"))
                .isEqualTo(digest(other + "\nbatch=10"))
                .isNotEqualTo(digest(one + "\nbatch=1"));
    }

    @ParameterizedTest
    @CsvSource({"since=2026-01-02, since=2020-01-02", "build.threads=1, build.threads=2", "size=20000000, size=20000001"
    })
    void otherDatesAndNumbersCount(String one, String other) throws IOException {
        assertThat(digest(one)).isNotEqualTo(digest(other));
    }

    @Test
    void ignoresCommentsAndLineEndings() throws IOException {
        String large = "key=value\n".repeat(10_000);

        assertThat(digest("# today\r\n\r\na=1\r\n")).isEqualTo(digest("a=1"));
        assertThat(digest(large)).isEqualTo(digest(large.replace("\n", "\r\n"))).isNotEqualTo(digest(large + "a"));
    }

    private static int digest(String text) throws IOException {
        return ResourceDigest.of("a.properties", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
