package dev.postage.report.compare.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's main has the commits A, B and C. The user is on a topic that adds T to B, and a release stays at A. */
final class BaseChoiceTest {
    private static final String COMMIT = "set -e; commit() { touch $1; git add $1; git commit -qm $1; }; ";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void cloneOnATopic() throws Exception {
        GitShell.run(folder, COMMIT + """
                git init -b main server; cd server; commit A; git branch release; commit B
                git switch -c topic; commit T; git switch main; commit C
                git clone . ../user; git -C ../user switch topic
                """);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            behind main       | B | true
            detached          | B | git switch --detach
            stale local main  | B | git branch -f main main~2
            stale origin      | B | git update-ref refs/remotes/origin/main main~2
            stale fork        | B | git remote add -f upstream ../server; git update-ref refs/remotes/origin/main main~2; git branch -D main
            contributor       | B | git remote add bob ../server; git update-ref refs/remotes/bob/main topic
            renamed remote    | B | git remote rename origin work; git branch -D main
            other default     | A | git remote set-head origin release
            no origin/HEAD    | B | git remote set-head origin -d; git branch -D main
            no remote         | B | git remote remove origin; git branch -m main trunk
            configured name   | B | git remote remove origin; git branch -m main live; git config init.defaultBranch live
            edits on main     | C | git switch main; touch new
            unpushed on main  | C | git switch main; commit D
            merge in progress | C | git merge --no-commit main
            """)
    void findsTheMergeBaseWithTheDefaultBranch(String situation, String expected, String setup) throws Exception {
        sh(setup);
        assertThat(subject(byDefault())).as(situation).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"release, A", "main, B", "HEAD, T", "HEAD~2, A", "origin/main, B"})
    void findsTheMergeBaseWithANamedRevision(String revision, String expected) throws Exception {
        sh("git branch -f main main~2");
        assertThat(subject(choose(BaseChoice.mergeBase(Optional.of(revision), environment, /* onServer= */ false))))
                .isEqualTo(expected);
    }

    @Test
    void suggestsTheBranchThatWasMeant() {
        assertThatThrownBy(() -> choose(BaseChoice.mergeBase(Optional.of("mian"), environment, /* onServer= */ false)))
                .hasMessageContainingAll("no commit 'mian'", "Did you mean 'main'?");
    }

    @Test
    void prefersTheTargetOfAPullRequestAndNeverGuessesAnother() throws Exception {
        environment.putAll(Map.of("GITHUB_BASE_REF", "", "SYSTEM_PULLREQUEST_TARGETBRANCH", "refs/heads/release"));
        assertThat(byDefault().description()).endsWith(", its merge base with origin/release");
        environment.put("CI_MERGE_REQUEST_TARGET_BRANCH_NAME", "next");
        assertThatThrownBy(this::byDefault).hasMessageContainingAll("no commit 'next'", "git fetch origin");
        environment.put("CI_MERGE_REQUEST_DIFF_BASE_SHA", sh("git rev-parse HEAD~"));
        assertThat(subject(byDefault())).isEqualTo("B");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--depth 1", "--depth 1 --no-single-branch", "--single-branch"})
    void suggestsACommandThatFetchesTheMergeBase(String options) throws Exception {
        sh("cd ..; rm -rf user; git clone -b topic " + options + " \"file://$PWD/server\" user");
        sh(catchThrowable(this::byDefault).getMessage().replaceFirst(".* with: ", ""));
        assertThat(subject(byDefault())).isEqualTo("B");
    }

    @Test
    void acceptsAShallowCloneThatHasTheMergeBase() throws Exception {
        sh("git fetch --depth 2");
        assertThat(subject(byDefault())).isEqualTo("B");
    }

    @Test
    void refusesUnrelatedHistories() throws Exception {
        sh("git switch --orphan pages; commit P");
        assertThatThrownBy(this::byDefault).hasMessageContaining("shares no history with main");
    }

    @Test
    void saysWhenThereIsNoChange() throws Exception {
        assertThat(byDefault().notes()).isEmpty();
        sh("git switch main");
        assertThat(byDefault().notes()).singleElement().asString().endsWith("postage compare HEAD~");
    }

    @Test
    void keepsAnExactBaseButSaysThatTheBranchIsBehindIt() throws Exception {
        BaseChoice.Base base = choose(BaseChoice.exactly("main", environment));
        assertThat(subject(base)).isEqualTo("C");
        assertThat(base.notes()).singleElement().asString().contains("1 commit behind main", "postage compare main");
        assertThat(choose(BaseChoice.exactly("main~", environment)).notes()).isEmpty();
    }

    private BaseChoice.Base byDefault() throws Exception {
        return choose(BaseChoice.mergeBase(Optional.empty(), environment, /* onServer= */ false));
    }

    private BaseChoice.Base choose(BaseChoice choice) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            WorkingCopy user =
                    new WorkingCopy(folder.resolve("user"), Files.createTempDirectory(folder, "scratch"), cleanup);
            return choice.choose(user, user.snapshot(List.of(), warning -> {}));
        }
    }

    private String subject(BaseChoice.Base base) throws Exception {
        return sh("git log -1 --format=%s " + base.hash());
    }

    private String sh(String script) throws Exception {
        return GitShell.run(folder.resolve("user"), COMMIT + script).strip();
    }
}
