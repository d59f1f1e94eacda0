package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.runs.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkloadReaderTest {
    @TempDir
    private Path folder;

    private WorkloadReader.Contacts contacts = new WorkloadReader.Contacts(/* usesPorts= */ false, Set.of());

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(delimiter = '|', textBlock = """
            Shop {n} 100                    | Shop {n} 10                      | argument 2
            Shop --rows=12345 {n}           | Shop --rows=1234 {n}             | argument 1
            Shop {n} json                   | Shop {n} protobuf                | argument 2
            Shop {n} large                  | Shop {n} small                   | argument 2
            Shop {n}                        | Shop {n} --fast                  | argument 2
            Shop {n} 2000                   | Shop {n} 4000                    | argument 2
            -Dcodec=avro Shop {n}           | -Dcodec=json Shop {n}            | -Dcodec
            -Drows=100 Shop {n}             | -Drows=1234 Shop {n}             | -Drows
            Shop --per-user 100 {n}         | Shop --per-user 10 {n}           | argument 2
            Shop {n} http://a/all?rows=100  | Shop {n} http://a/all?rows=10    | argument 2
            Shop {n} --port 8080            | Shop {n} --port 9090             |
            Shop {n} localhost 5000         | Shop {n} localhost 6000          |
            Shop {n} amqp://one:5672/orders | Shop {n} amqp://other:80/orders  |
            Shop {n} /home/ann/out          | Shop {n} /builds/7/out           |
            Shop {n} --user ann             | Shop {n} --user bob              |
            Shop {n} 100                    | Shop {n} {env:ROWS}              |
            """)
    void namesTheArgumentsThatChangeTheWork(String before, String now, String difference) throws Exception {
        assertThat(read(now).differencesFrom(read(before)))
                .isEqualTo(difference == null ? List.of() : List.of(difference));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Shop {n} tulip-garden%s", "Shop {n} --pin 471%s", "Shop {n} 48291%s", "-Ddb.password=abc%s Shop"
            })
    void aSecretLeavesNoTrace(String command) throws Exception {
        assertThat(read(command.formatted(7))).isEqualTo(read(command.formatted(8)));
    }

    @Test
    void aNumberMayBeAPortIfTheProgramUsesPorts() throws Exception {
        contacts = contacts.with(/* ports= */ true, List.of());
        Workload before = read("Shop {n} 8080");

        assertThat(read("Shop {n} 9090").differencesFrom(before)).isEmpty();
        assertThat(read("Shop {n} 80").differencesFrom(before)).hasSize(1);

        contacts = new WorkloadReader.Contacts(/* usesPorts= */ false, Set.of());
        assertThat(read("Shop {n} 8080").differencesFrom(before)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 5_000})
    void aFileCountsByItsContentWhateverItsPlaceAndLineEndings(int lines) throws Exception {
        Files.writeString(folder.resolve("capture.txt"), "8=FIX.4.4|35=D\n".repeat(lines));
        Workload before = read("Shop capture.txt {n}");
        Path copy = Files.writeString(folder.resolve("copy.txt"), "\ufeff" + "8=FIX.4.4|35=D\r\n".repeat(lines));

        assertThat(read("Shop " + copy + " {n}").differencesFrom(before)).isEmpty();

        Files.writeString(folder.resolve("capture.txt"), "8=FIX.4.4|35=F\n".repeat(lines));
        assertThat(read("Shop capture.txt {n}").differencesFrom(before)).containsExactly("argument 1 (capture.txt)");
    }

    @Test
    void aFolderCountsByItsVisibleFiles() throws Exception {
        Path orders = Files.createDirectory(folder.resolve("orders"));
        Files.writeString(orders.resolve("1.json"), "{}".repeat(100));
        contacts = contacts.with(/* ports= */ false, List.of("orders/1.json"));
        Workload before = read("-Dinput=orders Shop {n}");
        Files.writeString(Files.createDirectory(orders.resolve(".idea")).resolve("workspace.xml"), "<tabs/>");

        assertThat(read("-Dinput=orders Shop {n}").differencesFrom(before)).isEmpty();

        Files.writeString(orders.resolve("2.json"), "[]".repeat(100));
        assertThat(read("-Dinput=orders Shop {n}").differencesFrom(before)).containsExactly("-Dinput (orders)");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aPasswordInAFileLeavesNoTrace(int otherSettings) throws Exception {
        String others = "pool.size=10\n".repeat(otherSettings);
        Files.writeString(folder.resolve("db.properties"), others + "db.password=tulip-garden7\n");
        Workload before = read("Shop db.properties {n}");
        Files.writeString(folder.resolve("db.properties"), others + "db.password=rose-bed12\n");

        assertThat(read("Shop db.properties {n}")).isEqualTo(before);
    }

    @Test
    void neitherOutputNorTheProjectIsInput() throws Exception {
        Path result = Files.writeString(folder.resolve("result.txt"), "a".repeat(200));
        Instant beforeRuns = Files.getLastModifiedTime(result).toInstant().minusSeconds(1);
        Files.createDirectory(folder.resolve("classes"));

        assertThat(reader("Shop result.txt . ./classes", beforeRuns).read().digests())
                .contains(Map.entry("1", "*"), Map.entry("2", "*"), Map.entry("3", "*"));
    }

    @Test
    void aWordIsNoFolderUnlessTheProgramReadsFromIt() throws Exception {
        Workload before = read("Shop --profile test {n}");
        Files.writeString(Files.createDirectory(folder.resolve("test")).resolve("ShopTest.java"), "class ShopTest {}");

        assertThat(read("Shop --profile test {n}")).isEqualTo(before);
    }

    @ParameterizedTest(name = "{1}: {2} -> {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            --body       | body.json        | {"rows":100}                 | {"rows":10}                  | true
            --body       | body.json        | {"seats":["A1","A2"]}        | {"seats":["A1"]}             | true
            --decode     | capture.txt      | 100                          | 10                           | true
            --config     | shop.properties  | rows=100                     | rows=10                      | true
            --config     | shop.properties  | # for Ann                    | # for everybody              | false
            --config     | shop.properties  | db=jdbc:h2:tcp://one:9092/db | db=jdbc:h2:tcp://two:9093/db | false
            --config     | shop.properties  | logs=/home/ann/logs          | logs=/builds/7/logs          | false
            --token-file | access.txt       | 100                          | 10                           | false
            """)
    void aSmallFileDiffersOnlyByItsWork(String option, String name, String before, String now, boolean differs)
            throws Exception {
        String command = "Shop " + option + " " + name + " {n}";
        Files.writeString(folder.resolve(name), before);
        Workload earlier = read(command);
        Files.writeString(folder.resolve(name), now);

        assertThat(read(command).differencesFrom(earlier)).hasSize(differs ? 1 : 0);
    }

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(delimiter = '|', textBlock = """
            curl a:{port}/?rows=100&i={n} | curl a:{port}/?rows=10&i={n}   | the load command
            curl -d @one.json a:8080/{n}  | curl -d @two.json a:8080/{n}   | the files of the load command
            curl -u a:tulip7 a:8080/{n}   | /7/curl -su b:rose8 b:9090/{n} |
            java -jar one.jar {n}         | java -jar two.jar {n}          |
            """)
    void aLoadCommandCountsByItsNumbersAndFiles(String before, String now, String difference) throws Exception {
        for (String name : List.of("one.json", "two.json", "one.jar", "two.jar")) {
            Files.writeString(folder.resolve(name), name.repeat(100));
        }

        assertThat(ofLoad(now).differencesFrom(ofLoad(before)))
                .isEqualTo(difference == null ? List.of() : List.of(difference));
    }

    private Workload ofLoad(String command) throws LaunchException {
        Program program = new Program(List.of("-jar", "shop.jar"), folder);
        ScenarioPlan plan = ScenarioPlan.ofService("shop", program, List.of(), List.of(), new Load(command, "8080"));
        return new WorkloadReader(plan, 400, Instant.now(), contacts).read();
    }

    @Test
    void anOlderBaselineMatchesAnyWork() throws Exception {
        assertThat(read("Shop {n} 100").differencesFrom(Workload.UNKNOWN)).isEmpty();
    }

    private Workload read(String command) throws LaunchException {
        return reader(command, Instant.now()).read();
    }

    private WorkloadReader reader(String command, Instant start) {
        Program program = new Program(List.of(("-cp classes " + command).split(" ", -1)), folder);
        return new WorkloadReader(
                new ScenarioPlan("shop", program, List.of(), List.of(), ThreadFilter.standard()),
                2_000,
                start,
                contacts);
    }
}
