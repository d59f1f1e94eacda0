package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.git.GitShell;
import dev.postage.report.compare.tools.FileTree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bare {@code postage count} by a user to whom permissions apply, with a script in place of Maven. */
@Tag("ci")
final class CompareCopyIT {
    private static final String SCRIPT = """
            set -e
            mkdir -p tmp shop/.mvn/wrapper shop/docs && cd shop
            touch .mvn/wrapper/maven-wrapper.properties docs/a && echo '<project/>' > pom.xml
            cat > mvnw <<'END'
            #!/bin/sh
            PATH=/usr/bin:/bin
            mkdir -p out/a/b && chmod 0 out/a && chmod 555 out
            echo "[ERROR] $(ls docs/*) refused $(cut -d= -f2 .env)"
            exit 1
            END
            chmod +x mvnw
            %s
            echo DB_PASSWORD=made-up-Zq81 > .env && mkdir -m 0 volume && chmod 555 docs && mkfifo pipe
            [ "$(id -u)" != 0 ] || plain='setpriv --bounding-set=-dac_override,-dac_read_search --inh-caps=-all'
            $plain env PATH="${tools:-$PATH}" POSTAGE_CACHE="$PWD/../cache" '%s/bin/java' -Djava.io.tmpdir="$PWD/../tmp" \\
                -cp '%s' dev.postage.report.cli.Main count --include .env || true
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "git init -q && git add . && git commit -qm a",
                "mkdir ../bin && ln -s /bin/sh ../bin && tools=$PWD/../bin"
            })
    void buildsHidesSecretsAndCleansUp(String setup, @TempDir Path folder) throws Exception {
        String output = GitShell.run(
                folder,
                SCRIPT.formatted(setup, System.getProperty("java.home"), System.getProperty("java.class.path")));

        assertThat(output).contains("docs/a refused ***").doesNotContain("Zq81");
        assertThat(FileTree.entries(folder.resolve("tmp"), path -> true)).noneMatch(path -> path.endsWith("checkout"));
    }
}
