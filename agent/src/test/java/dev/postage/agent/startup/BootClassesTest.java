package dev.postage.agent.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BootClassesTest {
    /** {@code PostageHash} is part of the patch for {@code java.base} instead. */
    private static final Set<String> NOT_DEFINED = Set.of("package-info", "PostageHash");

    @Test
    void definesEveryClassOfTheBootPackage() throws IOException {
        try (Stream<Path> sources = Files.list(Path.of("src/main/java/dev/postage/agent/boot"))) {
            assertThat(sources.map(file -> file.getFileName().toString().replace(".java", ""))
                            .filter(name -> !NOT_DEFINED.contains(name)))
                    .containsExactlyInAnyOrder(BootClasses.names());
        }
    }
}
