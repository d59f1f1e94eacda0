package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.start.program.Beans;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spring Boot decides by what it finds on the class path, where the JVM puts the jar of an agent. */
@Tag("ci")
class SpringBootIT {
    @TempDir
    private Path parent;

    @Test
    void findsTheSameBeansWithTheAgentAsWithout() throws Exception {
        PostageJar postage = PostageJar.in(parent, "with spring");
        List<String> alone = beans(postage, "-XX:TieredStopAtLevel=1");
        assertThat(alone).contains("bean beans").hasSizeGreaterThan(10);
        assertThat(beans(postage, "-javaagent:postage.jar=out=counts")).isEqualTo(alone);
        assertThat(postage.folder().resolve("counts"))
                .satisfies(file -> assertThat(Files.size(file)).isPositive());
    }

    private static List<String> beans(PostageJar postage, String option) throws Exception {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return postage.java(0, option, "-cp", classPath, Beans.class.getName())
                .lines()
                .filter(line -> line.startsWith("bean "))
                .toList();
    }
}
