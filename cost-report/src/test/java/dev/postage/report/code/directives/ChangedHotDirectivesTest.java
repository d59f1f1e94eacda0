package dev.postage.report.code.directives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which methods stay hot when a change edits, moves or deletes what the base has marked. */
final class ChangedHotDirectivesTest {
    private static final String PATH = "src/main/java/shop/Decoder.java";

    @TempDir
    private Path folder;

    @Test
    void aMarkThatBothCommitsHaveCountsOnce() throws IOException {
        HotMethodFinder finder = compare("HOT void read(int a) {}", "void read(long a) {} HOT void read(int a) {}");

        assertThat(hotMethods(finder)).containsExactly("Decoder#read(I)V");
        assertThat(finder.warnings()).isEmpty();
    }

    @Test
    void allOverloadsStayHotIfTheMarkGoesAndTheParametersChange() throws IOException {
        assertThat(hotMethods(compare("HOT void read(int a) {}", "void read(long a) {} void read(char a) {}")))
                .containsExactlyInAnyOrder("Decoder#read(J)V", "Decoder#read(C)V");
    }

    @Test
    void aMarkThatStaysTellsThoseOverloadsApart() throws IOException {
        HotMethodFinder finder = compare("HOT void read(int a) {}", "HOT void read(long a) {} void read(char a) {}");

        assertThat(hotMethods(finder)).containsExactly("Decoder#read(J)V");
        assertThat(finder.warnings()).isEmpty();
    }

    @Test
    void aMarkOnANamesakeInAnotherClassDoesNotReplaceIt() throws IOException {
        assertThat(hotMethods(compare(
                        "HOT void read(int a) {}", "void read(long a) {} class V2 { HOT void read(int a) {} }")))
                .containsExactlyInAnyOrder("Decoder#read(J)V", "Decoder$V2#read(I)V");
    }

    @Test
    void warnsIfTheMarkedMethodIsGone() throws IOException {
        HotMethodFinder finder = compare("HOT void read(int a) {}", "void parse(long a) {}");

        assertThat(finder.paths()).isEmpty();
        assertThat(finder.warnings())
                .singleElement()
                .asString()
                .startsWith("The hot method at Decoder.java:2 of the base is gone.");
    }

    @Test
    void saysNothingAboutAModuleThatNeededNoBuild() {
        String source = sourceOf("HOT void read(int a) {}");
        HotMethodFinder finder = new HotMethodFinder(List.of());
        Directives directives = new Directives(Map.of(PATH, source));
        finder.add(directives, PATH::equals);
        HotDirective.in(Map.of(PATH, source)).forEach(directive -> finder.addEarlier(directive, source, Map.of()));

        assertThat(finder.warnings()).isEmpty();
        assertThat(directives.warnings()).isEmpty();
        assertThat(finder.hasClassOf("Decoder#read")).isFalse();
    }

    @Test
    void warnsOfAMarkInTheTestsOrInAFileThatTheBuildLeavesOut() {
        String source = sourceOf("HOT void read(int a) {}");
        Directives directives = new Directives(Map.of("src/test/java/shop/Fake.java", source, PATH, source));
        new HotMethodFinder(List.of()).add(directives, path -> path.contains("test"));

        assertThat(directives.warnings())
                .satisfiesExactlyInAnyOrder(
                        test -> assertThat(test).contains("Fake.java:2", "a method of the main code"),
                        main -> assertThat(main).contains("Decoder.java:2", "compiled no main code"));
    }

    private HotMethodFinder compare(String before, String now) throws IOException {
        String today = sourceOf(now);
        HotMethodFinder finder = new HotMethodFinder(Sources.classFiles(folder, "Decoder", today, "-g").stream()
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList());
        finder.add(new Directives(Map.of(PATH, today)), path -> false);
        HotDirective.in(Map.of(PATH, sourceOf(before)))
                .forEach(directive -> finder.addEarlier(directive, today, Map.of()));
        return finder;
    }

    /** Puts each method on a line of its own, and a mark in place of {@code HOT}. */
    private static String sourceOf(String members) {
        return "package shop; class Decoder { "
                + members.replace("HOT ", "\n// postage:hot\n").replace("{} ", "{}\n") + " }";
    }

    private static List<String> hotMethods(HotMethodFinder finder) {
        return finder.paths().stream()
                .map(HotPath::method)
                .map(key -> key.qualifiedName().replace("shop.", "") + key.descriptor())
                .toList();
    }
}
