package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import dev.postage.report.launch.programs.Jealous;
import dev.postage.report.launch.programs.Messages;
import dev.postage.report.launch.programs.Paths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Flame graphs of small programs, path by path. */
final class FlameIT {
    private static final String CONFIGURATION = """
            schema: 1
            messages: 10
            classPath: %1$s
            scenarios:
              - {name: paths, main: %2$s, arguments: ["{n}"], delivery: %2$s#handle, expect: varies}
              - {name: plain, main: %3$s, arguments: [plain, "{n}"], delivery: %3$s#handle}
              - {name: heavier, main: %3$s, arguments: [heavier, "{n}"], delivery: %3$s#handle}
            """;

    private static final String HANDLE = "Paths.main(String[]);Paths.handle(int)";

    /** What ten messages cost on each path of the thread that handles them: ten times what its bytecode has. */
    private static final String COMMON = """
            Paths.main(String[]) 60
            HANDLE 120
            HANDLE;Paths.constructors() 60
            HANDLE;Paths.constructors();Paths.after() 10
            HANDLE;Paths.constructors();Paths$Derived.<init>() 20
            HANDLE;Paths.constructors();Paths$Derived.<init>();Paths$Base.<init>() 50
            HANDLE;Paths.constructors();Paths$Derived.<init>();Paths$Base.<init>();Paths.failing(int) 30
            HANDLE;Paths.constructors();Paths$Derived.<init>();Paths$Base.<init>();Paths.failing(int);Paths.fail() 50
            HANDLE;Paths.exceptions() 50
            HANDLE;Paths.exceptions();Paths.after() 10
            HANDLE;Paths.exceptions();Paths.failing(int) 60
            HANDLE;Paths.exceptions();Paths.failing(int);Paths.failing(int) 60
            HANDLE;Paths.exceptions();Paths.failing(int);Paths.failing(int);Paths.failing(int) 30
            HANDLE;Paths.exceptions();Paths.failing(int);Paths.failing(int);Paths.failing(int);Paths.fail() 50
            HANDLE;Paths.lambda(int) 80
            HANDLE;Paths.lambda(int);Paths$$Lambda.applyAsInt(int) 50
            HANDLE;Paths.lambda(int);Paths$$Lambda.applyAsInt(int);Paths.lambda$lambda$0(int,int) 50
            HANDLE;Paths.lambda(int);Paths$$Lambda.applyAsInt(int);Paths.lambda$lambda$0(int,int);Paths.after() 10
            HANDLE;Paths.lambda(int);java.lang.invoke.Invokers$Holder.linkToTargetMethod(int,Object);java.lang.invoke.DirectMethodHandle$Holder.newInvokeSpecial(Object,int);Paths$$Lambda.<init>(int) 70
            HANDLE;Paths.recursion(int) 90
            HANDLE;Paths.recursion(int);Paths.recursion(int) 90
            HANDLE;Paths.recursion(int);Paths.recursion(int);Paths.recursion(int) 90
            HANDLE;Paths.recursion(int);Paths.recursion(int);Paths.recursion(int);Paths.recursion(int) 50
            HANDLE;Paths.thread() 110
            HANDLE;jdk.proxy.$Proxy.run();Paths$$Lambda.invoke(Object,Method,Object[]) 50
            HANDLE;jdk.proxy.$Proxy.run();Paths$$Lambda.invoke(Object,Method,Object[]);Paths.lambda$static$0(Object,Method,Object[]) 30
            HANDLE;jdk.proxy.$Proxy.run();Paths$$Lambda.invoke(Object,Method,Object[]);Paths.lambda$static$0(Object,Method,Object[]);Paths.after() 10
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeConfiguration() throws IOException {
        Path classes = Path.of("target", "test-classes").toAbsolutePath();
        Files.writeString(
                folder.resolve("postage.yaml"),
                CONFIGURATION.formatted(classes, Paths.class.getName(), Messages.class.getName()));
    }

    private CommandLineRun flame(String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("flame"));
        words.addAll(List.of(options));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    /** Lines of methods of the program itself, with short names; what the JDK calls in between stays. */
    private List<String> ownLines(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file)).stream()
                .filter(line -> line.substring(line.lastIndexOf(';') + 1).startsWith(Paths.class.getName()))
                .map(line -> line.replace(Paths.class.getName(), "Paths"))
                .toList();
    }

    private static List<String> common(String thread, String... more) {
        List<String> lines = new ArrayList<>(List.of(more));
        COMMON.lines().map(line -> thread + line.replace("HANDLE", HANDLE)).forEach(lines::add);
        return lines;
    }

    @Tag("each-jdk")
    @Tag("not-on-25")
    @Tag("not-on-27")
    @Tag("ci")
    @Test
    void showsEachPathWithWhatItCost() throws Exception {
        flame("paths", "-o", "paths.collapsed").ends(0);
        assertThat(ownLines("paths.collapsed"))
                .containsExactlyInAnyOrderElementsOf(common(
                        "",
                        HANDLE + ";Paths.virtualThread() 50",
                        "java.lang.Thread.run();Paths$$Lambda.run() 20",
                        "java.lang.Thread.run();Paths$$Lambda.run();Paths.after() 10"));
    }

    @Tag("each-jdk")
    @Tag("not-on-17")
    @Tag("ci")
    @Test
    void showsEachPathWithWhatItCostOnJava25() throws Exception {
        flame(
                        "paths",
                        "-o",
                        "paths.collapsed",
                        "--by-thread",
                        "--java",
                        TestedJava.home().toString())
                .ends(0);
        String run = "java.lang.Thread.runWith(Object,Runnable);Paths$$Lambda.run()";
        assertThat(ownLines("paths.collapsed"))
                .containsExactlyInAnyOrderElementsOf(common(
                        "thread.main;",
                        "thread.main;" + HANDLE + ";Paths.virtualThread() 260",
                        // the virtual one, which has no name
                        "thread;" + run + " 20",
                        "thread;" + run + ";Paths.after() 10",
                        "thread.worker-#;java.lang.Thread.run();" + run + " 20",
                        "thread.worker-#;java.lang.Thread.run();" + run + ";Paths.after() 10"));
    }

    @Tag("ci")
    @Test
    void addsUpToTheSteadyCostAndIsTheSameWithBothRunsAtOnce() throws Exception {
        flame("plain", "--metric", "bytes", "-o", "one.collapsed", "--save-baseline", "one")
                .ends(0);
        flame("plain", "--metric", "bytes", "-o", "two.collapsed", "--save-baseline", "two", "--side-by-side")
                .ends(0);
        CommandLineRun.of(folder, "bench-code", "--scenario", "plain", "--json", "cost.json")
                .ends(0);
        JsonNode steady = new ObjectMapper()
                .readTree(folder.resolve("cost.json").toFile())
                .at("/scenarios/0/steady/bytes/difference");
        long sum = Files.readAllLines(folder.resolve("one.collapsed")).stream()
                .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
        assertThat(sum).isEqualTo(steady.asLong()).isEqualTo(320);
        assertThat(folder.resolve("two.collapsed")).hasSameBinaryContentAs(folder.resolve("one.collapsed"));
        assertThat(folder.resolve("baselines/two.plain.tree"))
                .hasSameTextualContentAs(folder.resolve("baselines/one.plain.tree"));
    }

    /** A lambda that captures something is made by native code, a proxy's array of arguments by bytecode. */
    @Tag("not-on-25")
    @Tag("not-on-27")
    @Tag("ci")
    @Test
    void namesWhatIsAllocatedAndComparesWithFilesThatDoNot() throws Exception {
        flame("paths", "-o", "blocks.collapsed", "--metric", "blocks", "--save-baseline", "main")
                .ends(0);
        Files.copy(folder.resolve("baselines/main.paths.tree"), folder.resolve("paths.tree"));
        assertThat(ownLines("blocks.collapsed")).isEmpty();
        assertThat(Files.readAllLines(folder.resolve("blocks.collapsed")))
                .anyMatch(line -> line.contains("Paths.lambda(int);java.lang.invoke.")
                        && line.endsWith("allocateInstance(Object);new_" + Paths.class.getName() + "$$Lambda 10"));

        String tree = Files.readString(folder.resolve("paths.tree"));
        String older = tree.replaceAll("(?m)^\\d+ 0 \\d+ \\d+ new.*\\n", "")
                .replace("call-tree-version 4\ncolumns instructions blocks bytes", "call-tree-version 1")
                .replaceFirst("packages .*\n", "")
                .replaceAll("(?m)^(metrics|prices) .*\n| [a-z.]+=\\d+", "")
                .replaceAll("end \\d+\n", "");
        assertThat(older).isNotEqualTo(tree);
        Files.writeString(folder.resolve("older.tree"), older);
        flame("--diff", "older.tree", "paths.tree", "-o", "changed.collapsed", "--metric", "blocks")
                .ends(0);
        assertThat(Files.readAllLines(folder.resolve("changed.collapsed")))
                .anyMatch(line -> line.endsWith("allocateInstance(Object) 0 10"))
                .noneMatch(line -> line.contains("new_"));
    }

    @Tag("ci")
    @Test
    void comparesWithWhatWasSaved() throws Exception {
        flame("plain", "--save-baseline", "main", "-o", "plain.tree").ends(0);
        flame("heavier", "-o", "heavier.tree").ends(0);
        assertThat(folder.resolve("baselines/main.plain.tree")).hasSameTextualContentAs(folder.resolve("plain.tree"));
        flame("--diff", "plain.tree", "heavier.tree", "--metric", "blocks", "-o", "grown.collapsed")
                .ends(0);
        String before = "dev.postage.report.launch.programs.Messages.main(String[])";
        assertThat(Files.readString(folder.resolve("grown.collapsed"))).contains(before);
        flame("plain", "--baseline", "main", "--metric", "blocks", "-o", "same.collapsed")
                .ends(0);
        assertThat(Files.readAllLines(folder.resolve("same.collapsed")))
                .hasSize(1)
                .allSatisfy(line -> assertThat(line).endsWith(" 10 10"));
    }

    @Test
    void tellsAnOldFileThatIsCutFromAProgramThatCallsLess() throws Exception {
        String whole = Files.readString(Path.of("src/test/resources/baselines/call-tree-1.tree"));
        String cut = whole.substring(0, whole.indexOf("1 4020"));
        Files.writeString(folder.resolve("whole.tree"), whole);
        Files.writeString(folder.resolve("cut.tree"), cut);
        Files.writeString(folder.resolve("less.tree"), cut.replace("0 70 ", "0 50 "));
        Files.writeString(folder.resolve("vouched.tree"), cut + "end 1\n");

        String refusal = "cut.tree:6: the file looks truncated: it has only the first 1 of the 2 paths";
        assertThat(flame("--diff", "whole.tree", "cut.tree").ends(1).err()).contains(refusal, "add the line 'end 1'");
        assertThat(flame("--diff", "cut.tree", "whole.tree").ends(1).err()).contains(refusal);
        assertThat(flame("--diff", "whole.tree", "less.tree").ends(0).err()).contains("less.tree is in an old format");
        assertThat(flame("--diff", "whole.tree", "vouched.tree").ends(0).err()).doesNotContain("vouched.tree");
    }

    @Tag("ci")
    @Test
    void failsWhereRunsAtOnceAreInEachOthersWay() throws Exception {
        String classes = Path.of("target", "test-classes").toAbsolutePath().toString();
        // without a number of messages, a short run would come first and wait for its rival for ever
        CommandLineRun run =
                flame("10", "--side-by-side", "--clock", "real", "--", "-cp", classes, Jealous.class.getName(), "{n}");
        assertThat(run.ends(1).err()).contains("the file is taken");
        assertThat(folder.resolve("flame.html")).doesNotExist();
    }
}
