package dev.postage.report.compare.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.postage.report.compare.builds.Build;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.console.Progress;
import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkingCopyTest {
    private final Cleanup cleanup = new Cleanup();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void projectWithSubmodule() throws Exception {
        sh(".", "git init -q lib && cd lib && echo old > a && git add a && git commit -qm a");
        sh(".", "git init -q app && cd app && git submodule add -q ../lib 'the lib' && git commit -qm a");
    }

    @AfterEach
    void close() {
        cleanup.close();
    }

    @Test
    void includesNewFilesAndChangesInSubmodules() throws Exception {
        String status = sh("app", "echo new > 'the lib/a'; echo b > b; git add -N b; echo c > c; git status -s");
        WorkingCopy app = copy("app");
        assertThat(checkOut(app, "HEAD").resolve("the lib/a")).hasContent("old");
        Path now = checkOut(app, snapshot(app));
        assertThat(now.resolve("the lib/a")).hasContent("new");
        assertThat(now.resolve("b")).hasContent("b");
        assertThat(now.resolve("c")).hasContent("c");
        assertThat(sh("app", "git status -s")).isEqualTo(status);
    }

    @Test
    void leavesOutIgnoredFilesOutputAndNestedRepositories() throws Exception {
        create("pom.xml", "build/rules.xml", "core/src/A.java");
        sh(
                "app",
                "echo .env > .gitignore && git add . && git commit -qm b && git init -q empty && git clone -q ../lib");
        create(".env", "target/A.class", ".gradle/lock", "core/build/A.class", "out/r.json", "cache/results/a");
        WorkingCopy app = copy("app");
        assertThat(snapshot(app)).isEqualTo(app.commit("HEAD"));
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("nested repository"));

        create("build/more.xml", "core/src/target/B.java", "core/target/pom.xml", "out/mine", "the lib/new");
        sh("app", "mv core/src/A.java core/src/C.java");
        assertThat(app.changedFiles(app.commit("HEAD"), snapshot(app)))
                .containsExactly(
                        "build/more.xml",
                        "core/src/A.java",
                        "core/src/C.java",
                        "core/src/target/B.java",
                        "core/target/pom.xml",
                        "out/mine",
                        "the lib");
    }

    @Test
    void givesEveryCheckoutTheIncludedFilesAndAnUntrackedWrapper() throws Exception {
        create("core/data/tracked");
        sh("app", "printf '.env\\n*.key\\n' > .gitignore && git add . && git commit -qm b && git clone -q ../lib");
        create(".env", "core/a/b.key", "other.key", "core/data/new", "the lib/local", "mvnw");
        sh("app", "chmod +x mvnw");
        WorkingCopy core = copy("app/core");
        core.include(List.of("../.env", "*.key", "data/", "../the lib/local", "../lib"));

        Path base = checkOut(core, "HEAD~");
        assertThat(List.of(".env", "core/a/b.key", "core/data/new", "the lib/local", "lib/a"))
                .allMatch(name -> Files.exists(base.resolve(name)));
        assertThat(List.of("other.key", "core/data/tracked")).noneMatch(name -> Files.exists(base.resolve(name)));
        assertThat(base.resolve("mvnw")).isExecutable();
        assertThat(checkOut(core, snapshot(core)).resolve(".env")).hasContent(".env");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*.key", "nowhere/a", ".gitmodules", "../lib/a"})
    void refusesToIncludeNothing(String pattern) {
        assertThatThrownBy(() -> copy("app").include(List.of(pattern))).hasMessageContaining("matches no ignored");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "git clone -q --recurse-submodules app user && touch -t 200101010000 'user/the lib/a'",
                "git clone -q --depth 1 \"file://$PWD/app\" user",
                "git clone -q app user && git -C user update-index --split-index",
                "git clone -q app user && git -C user sparse-checkout set other",
                "git clone -q --bare app user.git && git -C user.git worktree add -q ../user",
                "git clone -q --separate-git-dir 'user \"#.git' app user",
                "git init -q --object-format=sha256 user && cp app/b user && git -C user add b && git -C user commit -qm b",
                "git clone -q app user && cd user && git switch -qc side HEAD~ && echo other > b && git add b"
                        + " && git commit -qm c && ! git rebase origin/HEAD"
            })
    void neitherPostageNorABuildChangesAnyKindOfRepository(String setup) throws Exception {
        sh("app", "echo old > b && git add b && git commit -qm b");
        sh(".", setup);
        sh("user", "git config core.hooksPath \"$PWD\" && echo new > b && touch untracked");
        String before = usersFiles();
        WorkingCopy user = copy("user");
        Path now = checkOut(user, snapshot(user));
        assertThat(now.resolve("b")).hasContent("new");
        assertThat(checkOut(user, "HEAD").resolve("b")).hasContent("old");
        sh(
                now.toString(),
                "git tag built && git config a.b c && echo x > b && git commit -qam x && git gc -q"
                        + " && touch \"$(git rev-parse --git-path hooks)/pre-push\"");
        assertThat(usersFiles()).isEqualTo(before);
    }

    @Test
    void showsABuildTheUsersTagsBranchesAndRemotes() throws Exception {
        sh(".", "git clone -q app user && cd user && git tag -am v1 v1 && git branch mine");
        String questions =
                "git describe --dirty && git rev-parse mine --abbrev-ref origin/HEAD && git config remote.origin.url";
        WorkingCopy user = copy("user");
        Path now = checkOut(user, snapshot(user));
        assertThat(now.resolve(".git")).isDirectory();
        assertThat(sh(now.toString(), questions)).isEqualTo(sh("user", questions));
    }

    @Test
    void fetchesWhatAPartialCloneLacksIntoTheCheckout() throws Exception {
        sh("app", "for text in old new; do echo $text > b; git add b; git commit -qm b; done");
        sh(
                ".",
                "git -C app config uploadpack.allowFilter true && git clone -q --filter=blob:none \"file://$PWD/app\" user");
        String before = usersFiles();
        assertThat(checkOut(copy("user"), "HEAD~").resolve("b")).hasContent("old");
        assertThat(usersFiles()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gitdir:$(pwd -P)/.git", "onbranch:**", "gitdir:**"})
    void fetchesWithConditionalCredentialsAndNeitherCopiesNorRepeatsThem(String condition) throws Exception {
        sh("app", "for text in old new; do echo $text > b; git add b; git commit -qm b; done");
        sh(".", """
                git -C app config uploadpack.allowFilter true && git clone -q --filter=blob:none "file://$PWD/app" user
                git -C user remote set-url origin "file://$PWD/locked"
                git config -f access "url.file://$PWD/app.insteadOf" "file://$PWD/locked"
                git config -f access include.path token && git config -f token http.extraHeader hunter2
                """);
        assertThatThrownBy(() -> checkOut(copy("user"), "HEAD~")).hasMessageContaining("keep its credentials");
        sh("user", "git config \"includeIf." + condition + ".path\" ../../access");

        Path base = checkOut(copy("user"), "HEAD~");

        assertThat(base.resolve("b")).hasContent("old");
        assertThat(sh(base.toString(), "git config --get-all http.extraHeader")).containsOnlyOnce("hunter2");
        assertThat(sh(".", "grep -rl hunter2 .").lines()).containsExactly("./token");
    }

    @Test
    void runsAFilterThatKeepsItsKeyInTheRepository() throws Exception {
        sh("lib", """
                echo 'tr a-z n-za-m' > .git/key && echo 'b filter=crypt' > .gitattributes
                for way in clean smudge; do git config filter.crypt.$way 'sh "$(git rev-parse --git-dir)/key"'; done
                echo old > b && git add . && git commit -qm b && echo new > b
                """);
        WorkingCopy lib = copy("lib");
        assertThat(checkOut(lib, "HEAD").resolve("b")).hasContent("old");
        assertThat(checkOut(lib, snapshot(lib)).resolve("b")).hasContent("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "git config lfs.storage large", "git config lfs.storage \"$PWD/.git/large\""})
    @Tag("ci")
    void usesTheLfsFilesThatArePresentAndDownloadsNone(String setup) throws Exception {
        sh(
                "lib",
                "git lfs install --local && git lfs track '*.png' && for name in here absent edited; do"
                        + " echo $name > $name.png; done && git add . && git commit -qm b");
        sh(".", "GIT_LFS_SKIP_SMUDGE=1 git clone -q \"file://$PWD/lib\" user");
        sh("user", setup + " && git lfs install --local && git lfs pull -I here.png && echo new > edited.png");
        String before = usersFiles();
        WorkingCopy user = copy("user");
        Path now = checkOut(user, snapshot(user));
        assertThat(now.resolve("here.png")).hasContent("here");
        assertThat(now.resolve("edited.png")).hasContent("new");
        assertThat(now.resolve("absent.png")).content().contains("oid sha256:");
        assertThat(usersFiles()).isEqualTo(before);
        assertThat(user.missingFilesKey()).contains("LFS");
        sh(".", command(user.missingFiles().orElseThrow()));
        assertThat(checkOut(user, "HEAD").resolve("absent.png")).hasContent("absent");
        assertThat(user.missingFiles()).isEmpty();
    }

    @Test
    void knowsEveryVariableThatTiesGitToARepository() throws Exception {
        assertThat(sh(".", "git rev-parse --local-env-vars").lines())
                .isNotEmpty()
                .allMatch(ExternalTool.GIT_VARIABLE.asMatchPredicate());
    }

    @Test
    void checksOutASubmoduleThatWasRemovedSince() throws Exception {
        sh("app", "git rm -q 'the lib' && git commit -qm b");
        assertThat(checkOut(copy("app"), "HEAD~").resolve("the lib/a")).hasContent("old");
    }

    @Test
    void suggestsCommandsThatFetchWhatIsMissing() throws Exception {
        sh("app", "git commit -q --allow-empty -m b");
        sh(".", "git clone -q --depth 1 \"file://$PWD/app\" \"Ann's clone\"");
        WorkingCopy clone = copy("Ann's clone");
        sh("Ann's clone", command(catchThrowable(() -> clone.commit("HEAD~")).getMessage()));
        assertThat(checkOut(clone, "HEAD~").resolve("the lib")).isEmptyDirectory();
        assertThat(clone.missingFilesKey()).contains("the lib").doesNotContain("Ann");
        sh(".", command(clone.missingFiles().orElseThrow()));
        assertThat(checkOut(clone, "HEAD~").resolve("the lib/a")).hasContent("old");
        assertThat(clone.missingFilesKey()).doesNotContain("the lib");
    }

    @Test
    void buildsWithTheProjectsWrapperEvenIfItIsNotExecutable() throws Exception {
        for (List<String> files : List.of(List.of("build.gradle.kts", "gradlew"), List.of("pom.xml", "mvnw"))) {
            sh("app", "mkdir -p sub; touch sub/" + files.get(0) + "; echo 'echo $0; exit 7' > " + files.get(1));
            Build build = new Build(
                    folder.resolve("app"),
                    folder.resolve("scratch"),
                    new Build.Invocation(copy("app/sub").prefix(), List.of(), false),
                    cleanup,
                    new Progress());
            BuildResult result = build.runAgain(TestSelection.NONE, "testing");

            assertThat(result.breakdown()).contains("exit code 7; see its output in the log");
            assertThat(result.failures().values())
                    .extracting(BuildResult.Failure::output)
                    .containsExactly("exit code 7: " + files.get(1));
        }
    }

    private String snapshot(WorkingCopy copy) throws Exception {
        return copy.snapshot(
                List.of(copy.root().resolve("out/r.json"), copy.root().resolve("cache")), warnings::add);
    }

    private void create(String... names) throws Exception {
        for (String name : names) {
            Path file = folder.resolve("app").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, name);
        }
    }

    private String usersFiles() throws Exception {
        return sh(".", "find user* -print -type f -exec cksum {} + | sort");
    }

    private static String command(String advice) {
        return advice.substring(advice.indexOf("with: ") + "with: ".length());
    }

    private WorkingCopy copy(String name) throws Exception {
        return new WorkingCopy(folder.resolve(name), Files.createTempDirectory(folder, "scratch"), cleanup);
    }

    private Path checkOut(WorkingCopy copy, String revision) throws Exception {
        return copy.checkOut(
                        revision.startsWith("HEAD") ? copy.commit(revision) : revision,
                        Files.createTempDirectory(folder, "out").resolve("project"))
                .value();
    }

    private String sh(String directory, String script) throws Exception {
        return GitShell.run(folder.resolve(directory), script);
    }
}
