package dev.postage.report.cli;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.changes.ChangedMethods;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.sample.Sources;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** Compiles a project as Maven would, and writes counts in which every test has run all loaded methods of the main code. */
abstract class BuiltProjectFixture extends ReadCommandFixture {
    static final String BASELINE = "baselines/main.tests";

    /** The classes that the next build does not load. */
    String unloaded = ".*Unused.*";

    /** The instructions of each run, and the number of runs, of each test in the next build. */
    long instructions = 100_000;

    int runs = 1;

    /** How many of those runs fail. */
    int thrown;

    /** The folder of the latest build. */
    Path module;

    void build(String main, String tests) throws IOException {
        module = Files.createTempDirectory(folder, "module");
        Path classes = Sources.compile(module.resolve("target/classes"), "", Map.of("Main", main));
        String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
        Path testClasses = Sources.compile(module.resolve("target/test-classes"), classPath, Map.of("Tests", tests));
        List<CodeCounts.ClassFile> files = new ArrayList<>();
        List<MethodName> methods = new ArrayList<>(load(classes, false, files));
        int ofMain = methods.size();
        methods.addAll(load(testClasses, true, files));
        List<PointCounts> rows = methods.stream().skip(ofMain).map(this::test).toList();
        List<CodeCounts.Point> details = IntStream.range(ofMain, methods.size())
                .mapToObj(test -> details(ofMain, test))
                .toList();
        List<CodeCounts.Unit> units =
                methods.stream().<CodeCounts.Unit>map(CodeCounts.Method::new).toList();
        CountsWriter.write(CartCountsFile.file(rows, new CodeCounts(files, units, details)), Path.of(counts()));
    }

    private PointCounts test(MethodName test) {
        PointCounts.Cost run = new PointCounts.Cost(instructions, 0, 0);
        PointCounts.Cost later = runs > 1 ? run : NONE;
        return new PointCounts(
                test.className(),
                test,
                runs,
                thrown,
                run,
                new PointCounts.Cost((runs - 1) * instructions, 0, 0),
                later,
                later);
    }

    private static CodeCounts.Point details(int mainMethods, int test) {
        return new CodeCounts.Point(
                NONE,
                NONE,
                IntStream.concat(IntStream.range(0, mainMethods), IntStream.of(test))
                        .mapToObj(unit -> new CodeCounts.Use(unit, 10, 0, 0))
                        .toList(),
                0,
                "");
    }

    /** Adds the class files, and returns their tests or all their methods. */
    private List<MethodName> load(Path classes, boolean ofTests, List<CodeCounts.ClassFile> files) throws IOException {
        List<MethodName> methods = new ArrayList<>();
        try (Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(each -> Files.isRegularFile(each)
                            && !each.getFileName().toString().matches(unloaded))
                    .sorted()
                    .toList()) {
                byte[] bytes = Files.readAllBytes(file);
                files.add(new CodeCounts.ClassFile(ofTests, bytes));
                ClassNode type = new ClassNode();
                new ClassReader(bytes).accept(type, 0);
                type.methods.stream()
                        .filter(method -> !ofTests
                                || (method.visibleAnnotations != null
                                        && method.visibleAnnotations.get(0).desc.endsWith("Test;")))
                        .forEach(method ->
                                methods.add(new MethodName(type.name.replace('/', '.'), method.name, method.desc)));
            }
        }
        return methods;
    }

    String counts() {
        return module.resolve("target/tests.counts").toString();
    }

    String save() throws IOException {
        read(0, counts(), "--save-baseline", "main");
        return text(BASELINE);
    }

    SuiteCost suite() throws IOException {
        return SuiteReader.read(folder, List.of(counts()));
    }

    SavedSuite baseline() throws IOException {
        return new SuiteBaseline(new Baselines(folder.resolve("baselines")), "main")
                .read()
                .orElseThrow()
                .renamedFor(suite());
    }

    List<String> changedMethods() throws IOException {
        return ChangedMethods.between(baseline().code(), suite().code()).stream()
                .map(change -> change.key().qualifiedName().replace('#', '.'))
                .toList();
    }

    /** Removes what version 6 has added. */
    void turnIntoVersion5() throws IOException {
        Files.writeString(
                folder.resolve(BASELINE),
                text(BASELINE)
                        .replace("version 10", "version 5")
                        .replaceAll("(?m)^(inventory|unloaded|outside) .*| \\| data \\w+", ""));
    }
}
