package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.directives.HotPath;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether a change may affect a hot method in a place where certain methods ran. */
final class HotPathsTest {
    private static final String SHOP =
            "class Shop { int size; void decode() {} void other() {} void edited() { size = 1; } }";

    @TempDir
    private static Path folder;

    private static Edits edits;

    @BeforeAll
    static void edit() throws IOException {
        edits = BuiltCode.of(Map.of("", compile(SHOP))).editsIn(Map.of("", compile(SHOP.replace("1", "2"))));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # story,                            ran,           may call, uses libraries, other libraries, affected
            it may call the change,             decode,        edited,   false,          false,           true
            the change ran beside it,           decode edited, other,    false,          false,           true
            the change is elsewhere,            decode other,  other,    false,          false,           false
            the hot method did not run,         edited,        edited,   true,           true,            false
            it uses a library and one differs,  decode,        other,    true,           true,            true
            the libraries are the same,         decode,        other,    true,           false,           false
            it uses no library,                 decode,        other,    false,          true,            false
            """)
    void onlyWhereItRanAndTheChangeIsWithinReach(
            String story, String ran, String callee, boolean usesLibraries, boolean otherLibraries, boolean affected) {
        HotPath path =
                new HotPath(method("decode"), Set.of(method("decode"), method(callee)), Set.of(), usesLibraries, false);
        Set<MethodKey> methods =
                Stream.of(ran.split(" ", -1)).map(HotPathsTest::method).collect(Collectors.toSet());

        assertThat(new HotPaths(List.of(path), otherLibraries).areAffectedIn(methods, edits))
                .as(story)
                .isEqualTo(affected);
    }

    private static MethodKey method(String name) {
        return new MethodKey("Shop", name, "()V");
    }

    private static List<CompiledClass> compile(String source) throws IOException {
        return Sources.classFiles(folder, "Shop", source).stream()
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList();
    }
}
