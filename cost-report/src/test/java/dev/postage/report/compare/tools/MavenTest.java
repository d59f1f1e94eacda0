package dev.postage.report.compare.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.LaunchException;
import org.junit.jupiter.api.Test;

final class MavenTest {
    private static final String ERROR =
            "[ERROR] Failed to execute goal on project x: Could not resolve dependencies for project x:x:jar:1: ";

    @Test
    void condensesMavenErrorsIntoOneSentence() {
        assertThat(Maven.failure("a:b 9", ERROR + "Could not find artifact a:b:jar:9 in central (https://x.example)\n"))
                .hasMessage("cannot find a:b 9 in your Maven repositories. Check the version; if the library has"
                        + " moved, write the release as GROUP:ARTIFACT:VERSION");
        assertThat(Maven.failure(
                        "a:b 9", ERROR + "a:b:jar:9 was not found in https://x.example during a previous attempt."))
                .hasMessageStartingWith("cannot find a:b 9 in your Maven repositories");
    }

    @Test
    void keepsMavensOwnWordsForTheTerminal() {
        LaunchException unreachable = Maven.failure(
                "a:b 9",
                ERROR + "Failed to collect dependencies at a:b:jar:9: Failed to read artifact descriptor for"
                        + " a:b:jar:9: Could not transfer artifact a:b:pom:9 from/to company"
                        + " (https://x.example): connect timed out -> [Help 1]\n[ERROR]\n");
        LaunchException other = Maven.failure("a:b 9", "[ERROR] Non-parseable settings: line 3\n[ERROR] more\n");

        assertThat(unreachable).hasMessage("cannot resolve a:b 9, because the repository 'company' is unreachable");
        assertThat(unreachable.lastLines()).containsExactly("https://x.example: connect timed out");
        assertThat(other).hasMessage("cannot resolve a:b 9");
        assertThat(other.lastLines()).containsExactly("Non-parseable settings: line 3");
    }
}
