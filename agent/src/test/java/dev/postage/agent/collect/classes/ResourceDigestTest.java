package dev.postage.agent.collect.classes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.OwnResource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResourceDigestTest {
    @TempDir
    private Path module;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4632c144                                  | 14fe90ba
            4632144                                   | 14fe90b
            4632c1447b0e5d4632c1447b0e5d4632c1447b0e  | 14fe90ba14fe90ba14fe90ba14fe90ba14fe90ba
            v1.2                                      | v1.2-3-g14fe90b-dirty
            id=1.2-4632c14                            | id=1.2-14fe90b
            {"commit": "4632144", "branch": "main"}   | {"commit": "14fe90b", "branch": "fix/tea"}
            <scmBranch>main</scmBranch>               | <scmBranch>topic</scmBranch>
            at=1798723596                             | at=1798723597
            Shop 1.2, built 2026-01-02                | Shop 1.2, built 2026-01-03
            Shop 1.2, built 2026-01-02 03:04:05       | Shop 1.2, built 2026-01-03 13:14:15
            date=2026-01-02                           | date=2026-01-03
            """)
    void aGeneratedStampIsNoChangeAndHidesNone(String one, String other) throws IOException {
        Files.createDirectories(module.resolve("src/main/java"));

        assertThat(digest(one + "\nbatch=10"))
                .isEqualTo(digest(other + "\nbatch=10"))
                .isNotEqualTo(digest(one + "\nbatch=1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            since=${since}               | since=2026-01-02    | since=2020-01-02
            size=@size@                  | size=1048576        | size=2097152
            limit ${rows}                | limit 1000000       | limit 2000000
            time=${wait}                 | time=10             | time=20
            auto.commit=${db.autoCommit} | auto.commit=true    | auto.commit=false
            use.timestamp=${stamps}      | use.timestamp=true  | use.timestamp=false
            ${git.commit.id} ${mode}     | 4632c144 fast       | 14fe90ba safe
            """)
    void aSettingThatTheBuildFillsInIsAChange(String source, String one, String other) throws IOException {
        writeSource(source);

        assertThat(digest(one)).isNotEqualTo(digest(other));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            git.total.commit.count=7                       ; git.total.commit.count=8
            git.commit.message.full=Add tea, and "milk"    ; git.commit.message.full=Fix <b>, too
            git.closest.tag.name=v1                        ; git.closest.tag.name=
            git.build.host=one                             ; git.build.host=other
            Built-By: ann                                  ; Built-By: bob
            {"git.commit.message.short" : "a \\"b\\", c"}  ; {"git.commit.message.short" : "d"}
            {"git.total.commit.count": 7}                  ; {"git.total.commit.count": 8}
            {"commit": "4632c14", "author": "Ann"}         ; {"commit": "14fe90b", "author": "Bob"}
            <entry key="git.commit.message">a~b</entry>    ; <entry key="git.commit.message">c</entry>
            commit:~  message: |-~    a~    b~  tag: v1    ; commit:~  message: c~  tag: v2
            """)
    void theDetailsOfACommitAreNoChangeAndHideNone(String one, String other) throws IOException {
        Files.createDirectories(module.resolve("src/main/java"));

        assertThat(digest(one.replace('~', '\n') + "\nbatch=10"))
                .isEqualTo(digest(other.replace('~', '\n') + "\nbatch=10"))
                .isNotEqualTo(digest(one.replace('~', '\n') + "\nbatch=1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            commit.count=10                       ; commit.count=1
            git.timeout=10                        ; git.timeout=1
            message=short                         ; message=long
            {"git.build.host": "a", "batch": 10}  ; {"git.build.host": "a", "batch": 1}
            {build.host: a, batch: 10}            ; {build.host: a, batch: 1}
            """)
    void aGeneratedSettingIsAChange(String one, String other) throws IOException {
        Files.createDirectories(module.resolve("src/main/java"));

        assertThat(digest(one)).isNotEqualTo(digest(other));
    }

    @Test
    void aPlaceholderTellsTheDetailsOfACommit() throws IOException {
        writeSource("After ${git.closest.tag.name} on @git.build.host@\nbatch=${batch}");

        assertThat(digest("After v1 on one\nbatch=10"))
                .isEqualTo(digest("After v2 on other\nbatch=10"))
                .isNotEqualTo(digest("After v1 on one\nbatch=1"));
    }

    @Test
    void aDetailThatAPersonEditedIsAChange() throws IOException {
        writeSource("build.host=one\nbatch=${batch}");
        int before = digest("build.host=one\nbatch=10");
        writeSource("build.host=other\nbatch=${batch}");

        assertThat(digest("build.host=other\nbatch=10")).isNotEqualTo(before);
    }

    @Test
    void aPlaceholderTellsWhatAnyValueIs() throws IOException {
        writeSource("From ${git.branch} on @maven.build.timestamp@\nbatch=${batch}");

        assertThat(digest("From main on 2 January\nbatch=10"))
                .isEqualTo(digest("From topic on 3 January\nbatch=10"))
                .isNotEqualTo(digest("From main on 2 January\nbatch=1"));
    }

    @Test
    void whatAPersonWroteIsNoStamp() throws IOException {
        assertThat(digest("seed=4632c144")).as("without sources").isNotEqualTo(digest("seed=14fe90ba"));
        writeSource("seed=4632c144");
        int before = digest("seed=4632c144");
        writeSource("seed=14fe90ba");

        assertThat(digest("seed=14fe90ba")).isNotEqualTo(before);
    }

    private void writeSource(String text) throws IOException {
        Files.writeString(
                Files.createDirectories(module.resolve("src/main/resources")).resolve("a.properties"), text);
    }

    private int digest(String text) throws IOException {
        return read(text).digest();
    }

    private OwnResource read(String text) throws IOException {
        return ResourceDigest.of(
                module.resolve("target/classes").toFile(),
                "a.properties",
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
