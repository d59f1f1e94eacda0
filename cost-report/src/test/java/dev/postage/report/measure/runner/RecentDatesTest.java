package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecentDatesTest {
    private final RecentDates recent = new RecentDates(Instant.parse("2027-01-15T08:00:00Z"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1800000000",
                "1800000000.25",
                "-Ddeadline=1800000000123",
                "1800000000123456789",
                "2026-11-01",
                "7;2027-01-15T08:00:00Z;ann",
                "Fri, 15 Jan 2027 08:00:00 GMT"
            })
    void findsADateThatTheFixedOneWouldMisjudge(String text) {
        assertThat(recent.in(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2000",
                "1700000000",
                "1900000000",
                "18000000001",
                "0.1800000000",
                "2026-10-20",
                "2027-13-45",
                "2030-01-01",
                "2027-01-15T08-00-00_123-jvmRun1",
                "eyJab"
            })
    void ignoresOtherDatesAndNumbers(String text) {
        assertThat(recent.in(text)).isFalse();
    }

    @Test
    void looksInsideTokens() {
        assertThat(recent.in("Bearer " + token(1_800_000_060))).isTrue();
        assertThat(recent.in("Bearer " + token(4_000_000_000L))).isFalse();
    }

    @Test
    void searchesBothEndsOfALargeFile(@TempDir Path folder) throws IOException {
        String filler = "2020-01-01\n".repeat(100_000);
        assertThat(recent.in(Files.writeString(folder.resolve("log"), filler))).isFalse();
        assertThat(recent.in(Files.writeString(folder.resolve("log"), filler + "2027-01-14")))
                .isTrue();
        assertThat(recent.in(Files.writeString(folder.resolve("log"), "2027-01-14 " + filler)))
                .isTrue();
    }

    @Test
    void searchesTheNamesInADirectory(@TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("orders-2020-01-01.csv"));
        assertThat(recent.in(folder)).isFalse();
        Files.createFile(folder.resolve("orders-2027-01-14.csv"));
        assertThat(recent.in(folder)).isTrue();
    }

    private static String token(long expiry) {
        byte[] claims = ("{\"exp\":" + expiry + "}").getBytes(StandardCharsets.UTF_8);
        return "eyJhbGciOiJub25lIn0." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims) + ".";
    }
}
