package dev.postage.report.check.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.Sizes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretVariablesTest {
    @Test
    void variablesTakeThePlaceOfPossibleSecrets(@TempDir Path folder) {
        String words = "-Xmx2g -Ddb.password=tiger -cp . Shop even --rows={n} out-{n}.txt made-up made-up/{n}";
        SecretVariables settings = new SecretVariables(
                new Program(
                        List.of(words.split(" ")),
                        folder,
                        Inputs.of(List.of("MODE=fast", "COLOUR=made-up"), Optional.empty())),
                Sizes.NONE);
        assertThat(settings.options()).containsExactly("-Xmx2g", "-Ddb.password={env:APP_DB_PASSWORD}");
        assertThat(settings.arguments())
                .containsExactly("even", "--rows={n}", "out-{n}.txt", "{env:APP_ARGUMENT}", "{env:APP_ARGUMENT_2}{n}");
        assertThat(settings.environment()).containsExactly("COLOUR", "MODE=fast");
        assertThat(settings.names()).containsExactly("COLOUR", "APP_DB_PASSWORD", "APP_ARGUMENT", "APP_ARGUMENT_2");
    }

    @Test
    void namesTheSettingsThatKeepAWordWhichCouldBeAPassword(@TempDir Path folder) {
        String words = "-Xmx2g -Dphrase=freedom -Dfast=true -cp . Shop {n} dragon 20 --quiet --user ann . {env:KEY}";
        SecretVariables settings = new SecretVariables(
                new Program(List.of(words.split(" ")), folder, Inputs.of(List.of("WORD=tiger"), Optional.empty())),
                Sizes.NONE);

        assertThat(settings.command("ready", "8080")).isEqualTo("8080");
        assertThat(settings.command("load", "./load {n} dragon")).isEqualTo("./load {n} dragon");
        assertThat(settings.doubtful()).containsExactly("WORD", "-Dphrase", "argument 2", "--user", "'load'");
    }

    @Test
    void keepsThePortAndReplacesALoadWithASecret() {
        SecretVariables settings = new SecretVariables(
                new Program(List.of("-Dport={port}", "-jar", "a.jar", "--server.port={port}"), Path.of("")),
                Sizes.NONE);

        assertThat(settings.options()).containsExactly("-Dport={port}");
        assertThat(settings.arguments()).containsExactly("--server.port={port}");
        assertThat(settings.command("load", "./load {n} --token opal")).isEqualTo("{env:APP_LOAD}");
        assertThat(settings.names()).containsExactly("APP_LOAD");
    }
}
