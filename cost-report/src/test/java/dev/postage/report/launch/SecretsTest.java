package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.cli.TestConsole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretsTest {
    @TempDir
    private Path folder;

    @Test
    void hidesValuesAndTheirPartsButNotWordsOrFiles() throws Exception {
        Files.createFile(folder.resolve("orders.csv"));
        Program program = new Program(
                List.of("-Durl=amqp://ann:tiger@host", "Shop", "even", "orders.csv", "--pin", "100", "made-up"),
                folder);
        assertThat(Secrets.of(program, Map.of())
                        .mask()
                        .apply("tiger even orders.csv 100 1000 made-up https://a:b@host/c?d=e"))
                .isEqualTo("*** even orders.csv *** 1000 *** https://***@host/c?***");
    }

    @Test
    void hidesABenchmarksParameterBothEncodedAndDecoded() throws Exception {
        Program program = new Program(List.of(BenchmarkCase.MAIN_CLASS, "param.password=ti%2Fger%21"), folder);
        assertThat(Secrets.of(program, Map.of()).hideIn("ti%2Fger%21 ti/ger!")).isEqualTo("*** ***");
    }

    @Test
    void showsAddressesWithoutTheirCredentials() throws Exception {
        Program program = new Program(
                List.of(
                        "-Ddb=jdbc:postgresql://ann:ti/ger@db.internal:5432/inventory?sslkey=opal77",
                        "-Dhook=https://chat.example.com/hooks/T0jade9/send",
                        "Shop",
                        "--server.port=43211",
                        "--host",
                        "shop-1.internal",
                        "10.0.0.7:6379",
                        "kafka-1:9092,kafka-2:9092"),
                folder);
        Secrets secrets = Secrets.of(program, Map.of());

        String addresses = "shop-1.internal:43211 10.0.0.7:6379 kafka-1:9092,kafka-2:9092";
        assertThat(secrets.hideIn(addresses)).isEqualTo(addresses);
        assertThat(secrets.hideIn(String.join(" ", program.words().subList(0, 2)) + " ti/ger opal77 T0jade9"))
                .isEqualTo("-Ddb=jdbc:postgresql://***@db.internal:5432/inventory?***"
                        + " -Dhook=https://chat.example.com/hooks/***/send *** *** ***");
    }

    @Test
    void hidesSecretsThatLookLikeAddresses() throws Exception {
        Program program = new Program(
                List.of("Shop", "--user", "ann.lee:7731", "--token=https://a.example/b", "--passport=4411", "48213"),
                folder);

        assertThat(Secrets.of(program, Map.of()).hideIn("ann.lee:7731 https://a.example/b 4411 48213"))
                .isEqualTo("*** *** *** ***");
    }

    @Test
    void knowsThePropertiesAndVariablesThatATestInherits() throws Exception {
        Path properties = Files.writeString(folder.resolve("properties"), "test=CheckoutTest\ncolour=made-up");
        Program test = new Program(
                List.of(ScenarioPlan.TEST_MAIN_CLASS, properties.toString()),
                folder,
                Inputs.NONE.passingOn(Map.of("API_KEY", "tiger", "VERSION", "17.0.15")));
        assertThat(Secrets.of(test, Map.of()).hideIn("CheckoutTest made-up tiger 17.0.15"))
                .isEqualTo("CheckoutTest *** *** 17.0.15");
    }

    @Test
    void hidesAnyVariableThatABuildInherits() {
        Secrets secrets = Secrets.inEnvironment(
                Map.of(
                        "ALERTS", "https://chat.example.invalid/hooks/T0001/made-up",
                        "LICENCE", "correct horse battery",
                        "GITHUB_HEAD_REF", "feature/faster-till",
                        "GITHUB_TOKEN", "made-up-too",
                        "PROFILE", "staging",
                        "HOME", folder.toString()),
                folder);

        assertThat(secrets.hideIn("https://chat.example.invalid/hooks/T0001/made-up correct horse battery made-up-too"))
                .isEqualTo("https://chat.example.invalid/hooks/***/*** *** ***");
        String harmless = "feature/faster-till staging " + folder;
        assertThat(secrets.hideIn(harmless)).isEqualTo(harmless);
    }

    @Test
    void hidesOnlyCredentialsInNamesAndPaths() {
        Secrets secrets = Secrets.inEnvironment(
                Map.of("MODULE", "order-service", "ALERTS", "https://a.example.invalid/w3Jd8nQ5xT1b", "DB_PW", "tiger"),
                folder);

        assertThat(secrets.hideCredentialsIn("order-service/target w3Jd8nQ5xT1b tiger Zk4pR7vB2mX9cL5tW8hN"))
                .isEqualTo("order-service/target *** *** Zk4pR7vB2mX9cL5tW8hN");
    }

    @Test
    void hidesATokenFromElsewhereButNoCommitOrClass() {
        String harmless = " 14fe90ba7c1d3e5f9a2b4c6d8e0f1a3b5c7d9e1f Utf8ToUtf16Le Base64DecoderRoundTripTest";

        assertThat(new Secrets(folder).hideIn("key_Zk4pR7vB2mX9cL5tW8hN" + harmless))
                .isEqualTo("key_***" + harmless);
    }

    @Test
    void errorsDoNotRepeatASecret() {
        for (String line : List.of(
                "count -Dcolour=made-up -cp . Shop {n} made-up2",
                "count --env =made-up -- Shop {n}",
                "count --evn A=made-up -- Shop {n}",
                "bench-code -Dcolour=made-up")) {
            TestConsole console = new TestConsole(folder, Map.of());
            assertThat(console.execute(line.split(" "))).isEqualTo(2);
            assertThat(console.err()).doesNotContain("made-up");
        }
    }

    @Test
    void argumentsCanReferToVariables() throws Exception {
        Program program = new Program(List.of("-Da={env:A}", "-Db=${env:B}"), folder);
        assertThat(program.withVariables(Map.of("A", "$1")).words()).containsExactly("-Da=$1", "-Db=${env:B}");
        assertThatThrownBy(() -> program.withVariables(Map.of()))
                .hasMessage("the environment variable A is not set. Export it, or replace {env:A} with its value");
    }
}
