package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class QueueNameTest {
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void looksTheSameToEveryHashTable() {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            names.add(QueueName.of(random));
        }
        assertThat(names)
                .hasSize(1_000)
                .allMatch(name -> name.matches("postage-[A-Za-z0-9]+"))
                .allMatch(name -> name.length() == 48)
                .extracting(String::hashCode)
                .containsOnly(0x5eed_cafe);
    }
}
