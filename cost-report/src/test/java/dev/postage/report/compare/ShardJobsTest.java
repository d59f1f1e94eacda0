package dev.postage.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.cli.TestConsole;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.GitShell;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.result.Shard;
import dev.postage.report.result.ShardResult;
import dev.postage.report.sample.StoredRelease;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which jobs belong together, by their Git repositories and arguments. Stored shards provide the rows. */
final class ShardJobsTest {
    @TempDir
    Path folder;

    @BeforeEach
    void pullRequest() throws Exception {
        new StoredRelease("14fe90ba").copyTo(folder);
        GitShell.run(folder, """
                git init -q -b main shop; cd shop; echo 1 >a; git add a; git commit -qm Open
                git switch -qc change; echo 2 >a; git commit -qam Change -m 'Postage-Accept: Shop#order +9000%'
                """);
    }

    @Test
    void eachJobMayMakeItsOwnMergeCommit() throws Exception {
        ShardResult.Request first = job("git commit -q --amend -m 'Job 1' -m 'Postage-Accept: Shop#bill +400%'");
        ShardResult.Request second = job("git commit -q --amend -m 'Job 2' -m 'Postage-Accept: Shop#bill +400%'");

        assertThat(first.commits().commit()).isNotEqualTo(second.commits().commit());
        assertThat(merge(first, second).exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "echo 3 >a; git commit -qam More, different commits",
        "echo 3 >a, different commits",
        "git branch -f main change, different commits",
        "git commit -q --amend -m 'Postage-Accept: Shop#bill +400%', different Postage-Accept lines"
    })
    void otherFilesOrAcceptedCostsAreRefused(String difference, String error) throws Exception {
        ShardResult.Request first = job("true");
        ShardResult.Request second = job(difference);

        assertThatThrownBy(() -> merge(first, second)).hasMessageContaining(error);
    }

    @Test
    void aPropertyIsPartOfTheSelectionUnlessItIsSecret() throws Exception {
        ShardResult.Request first = job("true", "-Psuite=smoke", "-PapiToken=first-secret");

        assertThat(first.toString()).doesNotContain("first-secret");
        assertThat(job("true", "-Psuite=smoke", "-PapiToken=other").options()).isEqualTo(first.options());
        assertThatThrownBy(() -> merge(first, job("true", "-Psuite=full"))).hasMessageContaining("different options");
    }

    @Test
    void anAttemptThatFailsReplacesTheResultOfAnEarlierOne() {
        TestConsole console = new TestConsole(folder.resolve("shop"), Map.of());

        assertThat(console.execute("compare", "no-such-branch", "--shard", "2/2", "--json", "../shard-2.json"))
                .isNotZero();

        assertThat(console.execute("merge", "../shard-1.json", "../shard-2.json"))
                .isEqualTo(2);
        assertThat(console.err()).contains("shard 2/2 is missing");
        assertThat(console.execute("merge", "../shard-2.json")).isEqualTo(1);
    }

    @Test
    void aShardLeavesTheJobSummaryToTheMerge() throws Exception {
        TestConsole job = new TestConsole(folder, Map.of("GITHUB_STEP_SUMMARY", "summary.md"));
        Result shard = ReportDocument.read(Files.readString(folder.resolve("shard-1.json")))
                .result();

        new ResultWriter(job.console(), false).writeFiles(shard);
        assertThat(folder.resolve("summary.md")).doesNotExist();

        job.execute("merge", "shard-1.json", "shard-2.json");
        assertThat(folder.resolve("summary.md")).isNotEmptyFile();
    }

    /** Merges the pull request, runs a script, and describes the comparison as a shard would. */
    private ShardResult.Request job(String script, String... arguments) throws Exception {
        Path shop = folder.resolve("shop");
        GitShell.run(shop, "git switch -q --detach main; git merge -q --no-ff -m Merge change; " + script);
        CommitOptions options = new CommitOptions(
                new CommitOptions.Checks(List.of(), false, false, List.of(), List.of()),
                new CommitOptions.BuildOptions(List.of(arguments), List.of(), false),
                CommitOptions.Subject.ALL,
                false,
                Shard.parse("1/2"));
        try (Cleanup cleanup = new Cleanup()) {
            WorkingCopy copy = new WorkingCopy(shop, Files.createTempDirectory(folder, "scratch"), cleanup);
            Commit now = new Commit("now", copy.snapshot(List.of(), warning -> {}));
            return Shards.request(copy, new Commit("main", copy.commit("main")), now, options);
        }
    }

    private Result merge(ShardResult.Request first, ShardResult.Request second) throws Exception {
        return Shards.merge(Map.of("1", stored("shard-1.json", first), "2", stored("shard-2.json", second)));
    }

    private Result stored(String name, ShardResult.Request request) throws Exception {
        Result report =
                ReportDocument.read(Files.readString(folder.resolve(name))).result();
        ShardResult old = ShardResult.in(report).orElseThrow();
        Optional<Result> rows = old.beforeAccepting();
        ShardResult changed = new ShardResult(old.id(), request, rows, old.methods(), old.gaps());
        Draft draft = Draft.of(report).with(report.differences().orElseThrow().withShard(Optional.of(changed)));
        return ReportDocument.read(ReportDocument.of(draft.finish()).json()).result();
    }
}
