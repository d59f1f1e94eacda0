package dev.postage.report.launch.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.postage.report.files.SecretMask;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ShortenedSecretTest {
    @Test
    void hidesTheStartOfASecretThatWasCutOff() {
        SecretMask mask = new SecretMask(Set.of("s3cret-value"));
        assertEquals("key ***... and others...", mask.apply("key s3cret-v... and others..."));
    }
}
