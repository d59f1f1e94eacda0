package dev.postage.report.cost.waste;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.loops.ListSearches;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.tree.MethodNode;

/** Each tree covers ten messages. The rows that expect no finding are near misses. */
final class WasteRuleTest {
    private static final String FINE = "java.util.logging.Logger#fine";
    private final List<CallTree.Call> calls = new ArrayList<>();
    private List<MethodNode> code = List.of();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"9, 1", "1, 1", "0, 0"})
    void findsAnObjectThatOneMessageInTenBuilds(int runs, int findings) {
        call("java.text.SimpleDateFormat#<init>", runs, work(9000));
        assertFinds(WasteRule.REBUILT_OBJECT, findings);
    }

    @Test
    void countsTheSettingsOfAFactoryOnce() {
        List.of("newInstance", "setFeature", "newSAXParser")
                .forEach(name -> call("javax.xml.parsers.SAXParserFactory#" + name, 10, work(9990)));
        assertThat(waste()).map(each -> each.line().counts().instructions()).containsExactly(20_000L, 10_000L);
    }

    @ParameterizedTest
    @CsvSource({"10, 50, 1", "1, 50, 1", "0, 50, 0", "10, 0, 0"})
    void findsARoutineExceptionWithAStackTrace(int thrown, int frames, int findings) {
        below(
                call("java.lang.Integer#parseInt", 10, work(100)),
                "java.lang.NumberFormatException#<init>",
                work("exceptions", thrown).plus(work("exceptions.frames", frames)));
        assertFinds(WasteRule.ROUTINE_EXCEPTION, findings);
    }

    @ParameterizedTest
    @CsvSource({"execute, 30, 1", "execute, 29, 0", "executeBatch, 30, 0"})
    void findsSqlInALoop(String method, int runs, int findings) {
        call("java.sql.Statement#" + method, runs, work("sql.statements", runs));
        assertFinds(WasteRule.CALL_IN_LOOP, findings);
    }

    @ParameterizedTest
    @CsvSource({"128, 1", "129, 0"})
    void findsTinyWrites(long bytes, int findings) {
        call("java.io.OutputStream#write", 30, work("file.writes", 30).plus(work("file.bytes.written", 30 * bytes)));
        assertFinds(WasteRule.UNBUFFERED_IO, findings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    log.fine(render());                                   | 20  | 1
    log.fine(render());                                   | 200 | 0
    log.fine(String.format("%s", render()));              | 20  | 1
    log.fine(new StringBuilder(render()).toString());     | 20  | 1
    String text = render(); log.fine(text);               | 20  | 1
    String text = render(); log.fine(text); set.add(text); | 20 | 0
    log.fine("new: " + set.add(render()));                | 20  | 0
    render(); log.fine("done");                           | 20  | 0
    """)
    void findsACallThatOnlyServesADisabledLogger(String body, long logging, int findings) throws IOException {
        compile(body);
        call("Till#render", 10, work(9000));
        call(FINE, 10, work(10 * logging));
        assertFinds(WasteRule.UNUSED_LOG_MESSAGE, findings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    event.log(render());                            | 2   | 1
    event.addArgument(render()).log("{}");          | 2   | 1
    event.setMessage(render()).log();               | 2   | 1
    event.addArgument(render()); event.log();       | 2   | 1
    var next = event.addArgument(render()); next.log(); | 2 | 1
    event.addArgument(render()).log("{}");          | 200 | 0
    event.addArgument(set.add(render())).log("{}"); | 2   | 0
    """)
    void findsAnArgumentOfADisabledFluentLogger(String body, long logging, int findings) throws IOException {
        compile("var event = fluent.atDebug();" + body);
        call("Till#render", 10, work(9000));
        call("org.slf4j.spi.LoggingEventBuilder#log", 10, work(10 * logging));

        assertFinds(WasteRule.UNUSED_LOG_MESSAGE, findings);
    }

    @Test
    void takesNoCheapLoggerOfTheProjectForADisabledOne() throws IOException {
        compile("class AuditLog { void log(String entry) {} } new AuditLog().log(render());");
        call("Till#render", 10, work(9000));
        call("Till$1AuditLog#log", 10, work(200));
        assertFinds(WasteRule.UNUSED_LOG_MESSAGE, 0);
    }

    @Test
    void givesNoSecondAdviceWithinALogArgument() throws IOException {
        compile("log.fine(new java.text.SimpleDateFormat().format(7));");
        call("java.text.SimpleDateFormat#<init>", 10, work(9000));
        call(FINE, 10, work(200));
        assertFinds(WasteRule.UNUSED_LOG_MESSAGE, 1);
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "2000, 0"})
    void findsALogArgumentInALibrary(long logging, int findings) throws IOException {
        compile("log.fine(render());");
        int library = call("lib.Till#run", 10, work(100));
        below(library, "lib.Till#render", work(9000));
        below(below(library, FINE, work(50)), "java.util.logging.Logger#log", work(logging));
        assertThat(libraries().waste()).hasSize(findings);
    }

    @Test
    void addsUpALibraryMethodOverAllPaths() {
        int step = call("lib.Step#send", 10, work(10));
        for (int i = 0; i < 6; i++) {
            below(step, "lib.Trail#stamp", work(1000));
            step = below(step, "lib.Step#send", work(10));
        }
        assertThat(libraries().hotSpots(10).values()).containsExactly("Trail.stamp (lib.jar)");
    }

    @ParameterizedTest
    @CsvSource({"10, 1", "1000, 0"})
    void namesABufferButNotManySmallObjects(long objects, int findings) {
        call("lib.Packer#open", 10, new Counts(50, objects, 81_920));
        assertThat(libraries().hotSpots(10).values()).hasSize(findings).allMatch(text -> text.contains("8 KB"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    set.removeAll(list);                                   | 1
    list.removeAll(set);                                   | 0
    set.removeAll(List.of("a", "b"));                      | 0
    var seen = list; for (var s : set) seen.contains(s);   | 1
    var seen = set; for (var s : list) seen.contains(s);   | 0
    var seen = list; seen.contains("a");                   | 0
    for (var each : List.of(list)) each.contains("a");     | 0
    """)
    void findsAListSearchForEachElement(String body, int findings) throws IOException {
        compile(body);
        assertThat(ListSearches.findIn(code.get(0))).hasSize(findings);
    }

    @Test
    void namesTheMethodOfALibraryThatWaitsForEachRow() {
        int rows = call("lib.Rows#readAll", 10, work(100));
        exchanges(below(rows, "lib.Column#lookUpType", work(100)), 200);
        exchanges(rows, 10);

        assertThat(libraries().hotSpots(10).values())
                .containsExactly("Column.lookUpType (lib.jar), which waits for 20 round trips per message");
    }

    @ParameterizedTest
    @CsvSource({"driver.Statement#describe", "pool.Wrapper#describe driver.Statement#describe"})
    void namesTheCallBetweenTwoLibrariesThatWaitsForEachRow(String path) {
        int rows = call("lib.Rows#writeAll", 10, work(100));
        int frame = below(rows, "lib.Column#setNull", work(100));
        for (String method : (path + " driver.Session#execute").split(" ", -1)) {
            frame = below(frame, method, work(100));
        }
        below(frame, "net.WireStream#fill", work("socket.roundtrips", 200));
        exchanges(rows, 10);

        assertThat(libraries().hotSpots(10).values())
                .singleElement(STRING)
                .endsWith("20 round trips per message. They happen where Column.setNull calls Statement.describe");
    }

    private void exchanges(int caller, int times) {
        below(below(caller, "lib.Session#execute", work(100)), "lib.WireStream#fill", work("socket.roundtrips", times));
    }

    private void compile(String body) throws IOException {
        String source = "import java.util.*; abstract class Till { java.util.logging.Logger log; List<String> list;"
                + " org.slf4j.Logger fluent; Set<String> set; abstract String render(); void run() {" + body + "} }";
        Path classes = Sources.compile(
                folder.resolve("classes"), System.getProperty("java.class.path"), Map.of("Till", source));
        code = new ClassFiles(List.of(classes)).codeOf(new MethodKey("Till", "run", "()V"));
    }

    private void assertFinds(WasteRule rule, int findings) {
        assertThat(waste()).hasSize(findings).allMatch(each -> each.rule().equals(rule.id()));
    }

    private List<Waste> waste() {
        return WasteRule.findIn(new CallTree(calls), 10, method -> code);
    }

    private LibraryCalls libraries() {
        return new LibraryCalls(
                new CallTree(calls),
                type -> Optional.of(type.split("[.]", 2)[0] + ".jar")
                        .filter(jar -> jar.matches("(lib|pool|driver|net).*")),
                method -> code);
    }

    private int call(String callee, long runs, Counts cost) {
        String site = new SourceSite("Till.java", 1, "", callee).appendTo("()V");
        calls.add(new CallTree.Call(-1, new MethodKey("Till", "run", site), work(runs)));
        return below(calls.size() - 1, callee, cost);
    }

    private int below(int caller, String method, Counts cost) {
        String[] names = method.split("#", 2);
        calls.add(new CallTree.Call(caller, new MethodKey(names[0], names[1], "()V"), cost));
        return calls.size() - 1;
    }

    private static Counts work(long instructions) {
        return new Counts(instructions, 0, 0);
    }

    private static Counts work(String event, long count) {
        return work(5000).plus(MethodCost.event(event, count));
    }
}
