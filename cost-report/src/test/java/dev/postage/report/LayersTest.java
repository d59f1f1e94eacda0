package dev.postage.report;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.timing.CompiledProbe;
import dev.postage.timing.ContactGuard;
import dev.postage.timing.UsageProbe;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the layering rule of ARCHITECTURE.md. */
final class LayersTest {
    private static final String ROOT = "dev.postage.report.";

    /** Importing takes seconds, so {@link DecisionsTest} uses these too. */
    static final JavaClasses MAIN = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.postage.report");

    /** What the jobs share. Each package may use those before it. */
    private static final List<String> SHARED = List.of(
            "files",
            "runs",
            "code",
            "cost",
            "baseline",
            "verdict",
            "result",
            "document",
            "launch",
            "measure",
            "config",
            "console");

    /** Each job, with the other jobs that it builds on. */
    private static final Map<String, List<String>> JOBS = Map.of(
            "check", List.of(),
            "read", List.of(),
            "watch", List.of(),
            "profile", List.of(),
            "bench", List.of(),
            "compare", List.of("check", "read", "profile"),
            "upgrade", List.of("compare", "profile"));

    @Test
    void theArchitecturePageGivesTheSameOrder() throws IOException {
        assertThat(Files.readAllLines(Path.of("..", "ARCHITECTURE.md"))).contains(String.join(" < ", SHARED));
    }

    @Test
    void everyClassIsSharedOrBelongsToAJobOrToTheCommandLine() {
        List<String> all = new ArrayList<>(SHARED);
        all.addAll(JOBS.keySet());
        all.add("cli");

        assertThat(MAIN.stream().map(LayersTest::layer).distinct()).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void noSharedPackageUsesALaterOneOrAJob() {
        for (int i = 0; i < SHARED.size(); i++) {
            assertUsesOnly(SHARED.get(i), SHARED.subList(0, i + 1));
        }
    }

    @Test
    void aJobUsesOnlyTheJobsThatItBuildsOn() {
        JOBS.forEach((job, others) -> {
            List<String> allowed = new ArrayList<>(SHARED);
            allowed.add(job);
            allowed.addAll(others);
            assertUsesOnly(job, allowed);
        });
    }

    @Test
    void theCheckCommandNeverEntersAComparison() {
        Stream<String> reached = MAIN.get(ROOT + "cli.CheckCommand").getTransitiveDependenciesFromSelf().stream()
                .map(Dependency::getTargetClass)
                .filter(type -> type.getPackageName().startsWith(ROOT))
                .map(LayersTest::layer)
                .distinct();

        assertThat(reached).contains("check", "result").doesNotContain("compare", "upgrade");
    }

    @Test
    void launchKnowsNothingOfCosts() {
        assertUsesOnly("launch", List.of("launch", "files", "runs", "code"));
    }

    @Test
    void aResultComesFromADraftOrFromJson() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Draft.class, ReportDocument.class)
                .should()
                .callConstructorWhere(target(owner(equivalentTo(Result.class))))
                .check(MAIN);
    }

    @Test
    void theRenderersOnlyReadAResult() {
        noClasses()
                .that()
                .resideInAnyPackage(packages("document.*.."))
                .should()
                .dependOnClassesThat(equivalentTo(Draft.class))
                .check(MAIN);
    }

    @Test
    void onlyReadersAndWritersOfStoredFilesSeeTheEntriesOfAFingerprint() {
        List<String> rawEntries = List.of(
                "Fingerprint.entries",
                "Difference.name",
                "StoredMetadata.write",
                "RawCounts.fingerprint",
                "Rows.fingerprint",
                "Rows.entries",
                "Measured.fingerprint",
                "TestSuite.conditions");
        Stream<String> users = MAIN.stream()
                .filter(type -> !type.getPackageName().equals(ROOT + "runs"))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> !access.getOriginOwner().equals(access.getTargetOwner()))
                .filter(access -> rawEntries.contains(access.getTargetOwner().getSimpleName() + "." + access.getName()))
                .map(access -> access.getOriginOwner().getSimpleName())
                .distinct();

        assertThat(users)
                .isSubsetOf(
                        // counts files
                        "RunConditions",
                        "SuiteFingerprint",
                        "SuiteReader",
                        "SnapshotDifference",
                        // baselines
                        "BaselineReader",
                        "BaselineWriter",
                        "EntryMigration",
                        "EntryUpdate",
                        "PackageSummary",
                        // JSON, whose shape the rows of a result have
                        "ReportDocument",
                        "Result",
                        "RowMerger",
                        "Rows",
                        "ScenarioBuilder",
                        "SuiteBuilder",
                        // these print names and values as they are
                        "IncomparabilityFormatter",
                        "ReferenceSections");
    }

    @Test
    void noClassNameIsUsedTwice() {
        Stream<String> names = MAIN.stream()
                .filter(JavaClass::isTopLevelClass)
                .map(JavaClass::getSimpleName)
                .filter(name -> !name.equals("package-info"));

        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void packagesFormNoCycles() {
        slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(MAIN);
    }

    @Test
    void onlyTheCommandLineUsesPicocliOrExits() {
        noClasses()
                .that()
                .resideOutsideOfPackages(packages("cli", "cli.help", "cli.options"))
                .should()
                .callMethod(System.class, "exit", int.class)
                .orShould()
                .dependOnClassesThat(resideInAnyPackage("picocli.."))
                .check(MAIN);
    }

    @Test
    void comparisonsPrintOnlyThroughTheConsole() {
        noClasses()
                .that()
                .resideInAnyPackage(packages("compare..", "upgrade.."))
                .should()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .orShould()
                .dependOnClassesThat(resideInAnyPackage("me.tongfei.."))
                .check(MAIN);
    }

    @Test
    void comparisonsCheckBlockedTimeInOnePlace() {
        noClasses()
                .that()
                .resideOutsideOfPackages(packages("verdict..", "compare.sides"))
                .should()
                .dependOnClassesThat()
                .haveSimpleName("BlockedTimeCheck")
                .check(MAIN);
    }

    // A timed JVM gets only these class files.
    @Test
    void theProbesNeedOnlyTheJdk() {
        classes()
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage("java..", "com.sun.management")
                        .or(equivalentTo(UsageProbe.class))
                        .or(equivalentTo(CompiledProbe.class))
                        .or(equivalentTo(ContactGuard.class)))
                .check(new ClassFileImporter()
                        .importClasses(UsageProbe.class, CompiledProbe.class, ContactGuard.class));
    }

    // The extensions run in the user's build, and ask for its JDK.
    @Test
    void postagesOwnJdkIsNeverTakenForTheUsers() throws IOException {
        Pattern ownJdk =
                Pattern.compile("Runtime\\.version\\(|runtimeVersion\\(|getProperty\\(\"java\\.(home|v|runtime|spec)");
        List<String> asking = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().contains("extension")
                        && ownJdk.matcher(Files.readString(file)).find()) {
                    asking.add(file.getFileName().toString());
                }
            }
        }
        assertThat(asking).containsExactly("UserJdk.java");
    }

    @Test
    void theModelUsesNoFileClockOrLocale() {
        DescribedPredicate<JavaClass> outside = resideInAnyPackage(
                        "java.io..", "java.nio.file..", "java.nio.channels..", "java.time..", "java.net..")
                .or(equivalentTo(Locale.class))
                .or(equivalentTo(System.class))
                // An annotation of exceptions, which are serializable by nature.
                .and(not(equivalentTo(Serial.class)));
        noClasses()
                .that()
                .resideInAnyPackage(packages("runs..", "code..", "cost..", "verdict..", "watch.costs"))
                .and()
                .resideOutsideOfPackages(packages("code.classpath"))
                .and()
                // These read the counts file, the price list and the table of libraries.
                .haveNameNotMatching(".*\\.(RunFile|Prices|LibraryApi)")
                .should()
                .dependOnClassesThat(outside)
                .check(MAIN);
    }

    @Test
    void nothingHoldsOrPassesFloatingPoint() {
        String[] model = packages("runs", "cost", "baseline", "verdict", "result", "document..", "watch.output");
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(model)
                .should()
                .haveRawType(floatingPoint())
                .check(MAIN);
        noMethods()
                .that()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(model)
                .should()
                .haveRawReturnType(floatingPoint())
                .orShould()
                .haveRawParameterTypes(anyElementThat(floatingPoint()))
                .check(MAIN);
    }

    private static DescribedPredicate<JavaClass> floatingPoint() {
        return equivalentTo(double.class)
                .or(equivalentTo(float.class))
                .or(equivalentTo(Double.class))
                .or(equivalentTo(Float.class));
    }

    private static String[] packages(String... names) {
        return Arrays.stream(names).map(name -> ROOT + name).toArray(String[]::new);
    }

    private static void assertUsesOnly(String layer, List<String> allowed) {
        List<String> violations = MAIN.stream()
                .filter(type -> layer(type).equals(layer))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> use.getTargetClass().getPackageName().startsWith(ROOT))
                .filter(use -> !allowed.contains(layer(use.getTargetClass())))
                .map(Dependency::getDescription)
                .toList();
        assertThat(violations).as("%s may use only %s", layer, allowed).isEmpty();
    }

    private static String layer(JavaClass type) {
        return type.getPackageName().substring(ROOT.length()).replaceFirst("\\..*", "");
    }
}
