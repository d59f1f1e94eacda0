package dev.postage.report.compare.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * The server's main has the commits A, B and C, and its release stays at A. A topic adds S and T to B. M merges T into
 * C, and N merges C into T. A queue adds P and then Q to C.
 */
@Tag("ci")
final class BuildServerEventsTest {
    private static final String JOB = """
            set -e
            eval "$(git for-each-ref --format='%(refname:short)=%(objectname)' refs/tags)"
            UNKNOWN=1234567890123456789012345678901234567890
            given() { printf '%s\\n' "$@" >>../variables; }
            event() { printf "$@" >../event.json; given GITHUB_EVENT_PATH="$PWD/../event.json"; }
            pull() { event '{"pull_request":{"base":{"ref":"main","sha":"%s"},"head":{"sha":"%s"}}}' $1 $2; }
            queue() { event '{"merge_group":{"base_ref":"refs/heads/%s","base_sha":"%s","head_sha":"%s"}}' "$@"; }
            push() { event '{"before":"%s","repository":{"default_branch":"%s"}}' $1 ${2:-main}; }
            gitlab() {
              given CI_MERGE_REQUEST_TARGET_BRANCH_NAME=main CI_MERGE_REQUEST_DIFF_BASE_SHA=$1
              given CI_MERGE_REQUEST_TARGET_BRANCH_SHA=$2
            }
            bitbucket() {
              given BITBUCKET_PR_DESTINATION_BRANCH=main BITBUCKET_COMMIT=$T
              given BITBUCKET_PR_DESTINATION_COMMIT=$(git rev-parse --short=12 $1)
            }
            azure() { given SYSTEM_PULLREQUEST_TARGETBRANCH=$1 SYSTEM_PULLREQUEST_SOURCECOMMITID=$T; }
            origin() { git update-ref refs/remotes/origin/main $1; }
            upstream() { git remote add -f upstream "$(git remote get-url origin)"; }
            """;

    @TempDir
    private static Path server;

    @TempDir
    private Path folder;

    @BeforeAll
    static void createHistory() throws Exception {
        GitShell.run(server, """
                set -e; commit() { touch $1.txt; git add .; git commit -qm $1; git tag $1; }
                git init -b main; commit A; git branch release; commit B; commit C
                git switch -c topic B; commit S; commit T
                git switch -d C; git merge -m M T; git tag M
                git switch -d T; git merge -m N C; git tag N
                git switch -d C; commit P; commit Q; git switch main
                """);
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "build-server-events.csv", delimiter = '|')
    void takesTheBaseFromTheServer(String event, String head, String setup, String expected) throws Exception {
        GitShell.run(folder, "git clone -b " + head + " '" + server + "' job");
        GitShell.run(folder.resolve("job"), JOB + setup);
        Map<String, String> variables = Files.readAllLines(folder.resolve("variables")).stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        BaseChoice choice = variables.containsKey("EXACTLY")
                ? BaseChoice.exactly(variables.get("EXACTLY"), variables)
                : BaseChoice.mergeBase(Optional.ofNullable(variables.get("REF")), variables, /* onServer= */ true);

        assertThat(outcome(choice)).as(event).matches(expected);
    }

    private String outcome(BaseChoice choice) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            WorkingCopy job = new WorkingCopy(folder.resolve("job"), folder.resolve("scratch"), cleanup);
            BaseChoice.Base base = choice.choose(job, job.snapshot(List.of(), warning -> {}));
            String subject = GitShell.run(server, "git log -1 --format=%s " + base.hash());
            return (subject.strip() + " " + String.join(" ", base.notes())).strip();
        } catch (LaunchException e) {
            return "error: " + e.getMessage();
        }
    }
}
