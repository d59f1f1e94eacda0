package dev.postage.report.compare.costtests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.ModuleClassPaths;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.read.BuildFolders;
import dev.postage.report.read.BuildLayout;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MissingResultCheckTest {
    private static final CostTest ADDS = new CostTest(List.of("a.T", "a.Base$In"), "adds", List.of("adds", "other"));

    @Test
    void findsInheritedNestedAndComposedTests(@TempDir Path folder) throws Exception {
        // postage-junit is built after this module, so the source declares the annotation
        Path source = Files.writeString(folder.resolve("Tests.java"), """
                package dev.postage.junit;
                @interface MessageCost {}
                @MessageCost @interface Cheap {}
                interface Contract { @Cheap default void composed() {} }
                abstract class Base {
                    @MessageCost void inherited() {}
                    @MessageCost void overridden() {}
                    @org.junit.jupiter.api.Nested class In { @MessageCost void nested() {} }
                }
                class T extends Base implements Contract {
                    void overridden() {}
                    @MessageCost void internal$app_test() {}
                    @MessageCost void inherited(int overload) {}
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", folder.toString(), source.toString()))
                .isZero();
        Jar classes = new Jar(new Library("", "", ""), "", folder);
        assertThat(CostTestFinder.in(new BuiltModule(
                        "",
                        new BuildFolders(folder, folder, BuildLayout.reported(key -> List.of())),
                        List.of(),
                        Optional.empty(),
                        new ModuleClassPaths(List.of(folder), List.of(classes), List.of(), Set.of()),
                        true)))
                .allMatch(test -> test.outermostClass().equals("dev.postage.junit.T"))
                .extracting(test -> test.name().replace("dev.postage.junit.", ""))
                .containsExactlyInAnyOrder("T#inherited", "T#composed", "T#internal", "Base$In#nested");
    }

    @Test
    void aSkippedTestIsNamedButHasNotFailed() {
        MissingResultCheck audit = audit(outcome("adds()[1]", Status.SKIPPED), outcome("other", Status.FAILED));
        assertThat(audit.failure(ADDS)).isEmpty();
        assertThat(audit.note(ADDS)).contains("a.Base$In#adds was not measured: it is disabled or was aborted.");
    }

    @Test
    void aFailedTestOrClassHasFailed() {
        for (String name : List.of("adds", "adds(int)[2]", "", "initializationError")) {
            assertThat(audit(outcome(name, Status.FAILED)).failure(ADDS))
                    .contains(new Failed("a.Base$In#adds", "the test fails: an error; see its message in the log"));
        }
        assertThat(audit(outcome("adds", Status.PASSED)).failure(ADDS)).isPresent();
        assertThat(new MissingResultCheck(List.of(), List.of(), Optional.of("crash")).failure(ADDS))
                .contains(new Failed("a.Base$In#adds", "it did not run: crash"));
    }

    @Test
    void eachInvocationFailsOnlyOnce() {
        List<Result> results =
                List.of(Result.of(new Report(List.of(new Failed("a.T$In#adds(int)[x]", "boom")), false)));
        Outcome first = outcome("adds(int)[1]", Status.FAILED);
        Outcome second = outcome("adds(int)[2]", Status.FAILED);
        assertThat(new MissingResultCheck(results, List.of(first), Optional.empty()).failure(ADDS))
                .isEmpty();
        assertThat(new MissingResultCheck(results, List.of(first, second), Optional.empty()).failure(ADDS))
                .isPresent();
    }

    private static MissingResultCheck audit(Outcome... outcomes) {
        return new MissingResultCheck(List.of(), List.of(outcomes), Optional.empty());
    }

    private static Outcome outcome(String name, Status status) {
        return new Outcome(Path.of(""), "a.Base$In", name, status, "boom");
    }
}
