package dev.postage.report.compare.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The branch main has the commits A, B and C, and is checked out. */
final class MergeBaseChoiceTest {
    private static final String COMMIT = "set -e; commit() { touch $1; git add $1; git commit -qm $1; }; ";
    private static final String BEFORE_PUSH = "CI_COMMIT_BEFORE_SHA";
    private static final Map<String, String> PULL_REQUEST = Map.of("CI_MERGE_REQUEST_TARGET_BRANCH_NAME", "main");

    @TempDir
    private Path folder;

    @BeforeEach
    void createRepository() throws Exception {
        GitShell.run(folder, COMMIT + "git init -b main shop; cd shop; commit A; commit B; commit C");
    }

    @Test
    void comparesAPushToMainWithTheCommitBeforeIt() throws Exception {
        String before = sh("git rev-parse main~2");

        BaseChoice.Base base = onServer(Optional.empty(), Map.of(BEFORE_PUSH, before));

        assertThat(base.hash()).isEqualTo(before);
        assertThat(base.description()).endsWith("the commit before this push");
        assertThat(base.notes()).isEmpty();
    }

    @Test
    void checksAnyOtherBranchAsAWhole() throws Exception {
        String before = sh("git switch -qc topic; commit D; commit E; git rev-parse HEAD~");

        assertThat(onServer(Optional.empty(), Map.of(BEFORE_PUSH, before)).hash())
                .isEqualTo(sh("git rev-parse main"));
    }

    @Test
    void givesNoVerdictOnAPushWithoutItsEarlierCommit() {
        for (Map<String, String> job :
                List.of(Map.of(BEFORE_PUSH, "ab".repeat(20)), Map.of("BUILDKITE_BRANCH", "main"))) {
            assertThatThrownBy(() -> onServer(Optional.empty(), job))
                    .hasMessageContaining("Name the last commit that was checked")
                    .isInstanceOfSatisfying(
                            LaunchException.class,
                            refusal -> assertThat(refusal.isNotComparable()).isTrue());
        }
    }

    @Test
    void saysThatARebuildHasNoNewCommits() throws Exception {
        assertThat(onServer(Optional.empty(), Map.of(BEFORE_PUSH, sh("git rev-parse main")))
                        .notes())
                .containsExactly("There are no new commits to check on main.");
    }

    @Test
    void admitsToGuessingOnlyOnAnUnknownServerWithoutANamedBase() throws Exception {
        sh("git switch -c topic; commit D");

        assertThat(onServer(Optional.empty(), Map.of()).notes())
                .singleElement()
                .asString()
                .contains("guessed main");
        assertThat(onServer(Optional.of("main"), Map.of()).notes()).isEmpty();
        assertThat(onServer(Optional.empty(), Map.of("CI_COMMIT_BRANCH", "topic"))
                        .notes())
                .isEmpty();
    }

    @Test
    void refusesToCompareAPullRequestWithItself() {
        assertThatThrownBy(() -> onServer(Optional.of("HEAD"), PULL_REQUEST))
                .hasMessageContaining("no change to check in this pull request");
    }

    @Test
    void strayFilesAreAChangeToHeadButNotToTheTarget() throws Exception {
        String head = sh("touch stray; git rev-parse HEAD");

        assertThat(onServer(Optional.of("HEAD"), PULL_REQUEST).hash()).isEqualTo(head);
        assertThatThrownBy(() -> onServer(Optional.of("main"), PULL_REQUEST))
                .hasMessageContaining("no change to check in this pull request");
    }

    private BaseChoice.Base onServer(Optional<String> revision, Map<String, String> environment) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            WorkingCopy shop =
                    new WorkingCopy(folder.resolve("shop"), Files.createTempDirectory(folder, "scratch"), cleanup);
            return new MergeBaseChoice(revision, new BuildEvent(environment), /* onServer= */ true)
                    .choose(shop, shop.snapshot(List.of(), warning -> {}));
        }
    }

    private String sh(String script) throws Exception {
        return GitShell.run(folder.resolve("shop"), COMMIT + script).strip();
    }
}
