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
