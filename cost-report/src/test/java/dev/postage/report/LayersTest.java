package dev.postage.report;

import static com.tngtech.archunit.base.DescribedPredicate.anyElementThat;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.postage.report.launch.ScenarioRunner;
import java.io.Serial;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Data flows one way; each package imports only what the table in ARCHITECTURE.md allows it. */
final class LayersTest {
    private static final String ROOT = "dev.postage.report.";
    private static final JavaClasses MAIN = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.postage.report");

    @Test
    void runsReadsTheCountsFileAndNothingElse() {
        onlyUses("runs", "dev.postage.agent.counts");
    }

    @Test
    void onlyRunsAndWhoReadsTheFileKnowItsRecords() {
        noClasses()
                .that()
                .resideInAnyPackage(packages("cost", "baseline", "verdict", "render.."))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.postage.agent..")
                .check(MAIN);
    }

    @Test
    void costIsMadeOfRuns() {
        onlyUses("cost", packages("runs"));
    }

    // A cost is made of names and numbers of runs, so whoever keeps or judges one needs those types too.
    @Test
    void baselineKeepsCosts() {
        onlyUses("baseline", packages("baseline.syntax", "baseline.legacy", "cost", "runs", "files"));
        onlyUses("baseline.legacy", packages("baseline.syntax"));
        onlyUses("baseline.syntax");
    }

    @Test
    void theBaselinesOfTestsNeedNoProcessAndNoVerdict() {
        onlyUses("junit", packages("baseline", "cost", "runs"));
    }

    @Test
    void filesAreWrittenWithoutKnowingWhatIsInThem() {
        onlyUses("files", "dev.postage.codec.input", "dev.postage.codec.bytes");
    }

    @Test
    void verdictJudgesCostsByBaselines() {
        onlyUses("verdict", packages("cost", "baseline", "runs"));
    }

    @Test
    void releasesAreFoundByProgramsThatLaunchEnds() {
        onlyUses(
                "releases",
                ROOT + "launch",
                "org.apache.maven.artifact.versioning",
                "javax.xml..",
                "org.w3c.dom",
                "org.xml.sax..");
    }

    // Whoever compares releases measures as everybody does, and prints nothing.
    @Test
    void upgradesAreReleasesThatTheEngineHasMeasured() {
        onlyUses(
                "upgrade",
                with(
                        packages("releases", "config", "launch", "verdict", "baseline", "cost", "runs", "document"),
                        "org.objectweb.asm"));
    }

    @Test
    void documentsAreMadeOfVerdicts() {
        onlyUses("document", with(packages("verdict", "baseline", "cost", "runs"), "com.fasterxml.jackson.."));
    }

    @Test
    void pointsAreReadAndJudgedInOneRoom() {
        onlyUses(
                "points",
                with(
                        with(packages("verdict", "cost", "runs", "files"), "com.fasterxml.jackson.."),
                        "dev.postage.agent.counts"));
    }

    // The values in a document belong to the packages that work with them.
    @Test
    void renderersAreFunctionsOfDocuments() {
        String[] model = packages("document", "points", "verdict", "cost", "runs");
        onlyUses("render.text", with(model, "org.jline.utils"));
        onlyUses("render.terminal", with(model, ROOT + "render.text"));
        onlyUses("render.markdown", with(with(model, ROOT + "render.text"), ROOT + "render.terminal"));
        onlyUses("render.html", with(model, ROOT + "render.text"));
        onlyUses("render.chart", with(model, ROOT + "render.text"));
        onlyUses("render.json", model);
        onlyUses(
                "render.ci",
                with(
                        with(with(with(model, ROOT + "render.text"), ROOT + "render.terminal"), "javax.xml.stream"),
                        "com.fasterxml.jackson.."));
    }

    @Test
    void flameGraphsAreDrawnOfCallPaths() {
        onlyUses("render.flame", with(packages("cost", "runs", "render.text"), "com.fasterxml.jackson.."));
    }

    // Whoever wants to measure needs no command line: the engine knows none, nor a configuration, a picture or a
    // console.
    @Test
    void theEngineMeasuresAndJudgesAndNothingElse() {
        onlyUses("measure", packages("launch", "verdict", "baseline", "cost", "runs"));
    }

    @Test
    void onlyTheEnginePutsRunnersOfScenariosTogether() {
        noClasses()
                .that()
                .resideOutsideOfPackages(packages("measure", "launch"))
                .should()
                .dependOnClassesThat()
                .areAssignableTo(ScenarioRunner.class)
                .check(MAIN);
    }

    @Test
    void throughputRunsKnowTheirResultsAndHowToStartPrograms() {
        String jackson = "com.fasterxml.jackson..";
        onlyUses("bench.result", "org.apache.commons.statistics.distribution", jackson);
        onlyUses("bench.page", packages("bench.result", "render.terminal"));
        onlyUses("bench", with(packages("bench.result", "launch"), jackson));
    }

    // What was sampled has the shape of what was counted, so that both are drawn alike.
    @Test
    void profilesAreTakenOfRunsThatLaunchStarts() {
        onlyUses("profile", with(packages("launch", "runs"), "one.jfr.."));
    }

    @Test
    void theModelKnowsNoFileClockOrLocale() {
        DescribedPredicate<JavaClass> outside = resideInAnyPackage(
                        "java.io..", "java.nio..", "java.time..", "java.net..")
                .or(equivalentTo(Locale.class))
                .or(equivalentTo(System.class))
                // An annotation of exceptions, which are serializable by nature.
                .and(not(equivalentTo(Serial.class)));
        noClasses()
                .that()
                .resideInAnyPackage(packages("runs", "cost", "verdict"))
                .and()
                // The one reader of the counts file; everything behind it is pure.
                .doNotHaveSimpleName("RunFile")
                .should()
                .dependOnClassesThat(outside)
                .check(MAIN);
    }

    @Test
    void nothingHoldsOrPassesFloatingPoint() {
        String[] model = packages("runs", "cost", "baseline", "verdict", "document", "render..");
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

    private static void onlyUses(String name, String... others) {
        String[] allowed = with(with(others, ROOT + name), "java..");
        classes()
                .that()
                .resideInAPackage(ROOT + name)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(allowed))
                .check(MAIN);
    }

    private static String[] packages(String... names) {
        return Arrays.stream(names).map(name -> ROOT + name).toArray(String[]::new);
    }

    private static String[] with(String[] packages, String more) {
        return Stream.concat(Arrays.stream(packages), Stream.of(more)).toArray(String[]::new);
    }
}
