package dev.postage.codec.amqp.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {
    private static final String SECRET = "tulip-771";
    private static final String NULL = "40";

    @ParameterizedTest
    @ValueSource(strings = {"005341", "00800000000000000041", "005342", "005343", "005344"})
    void hidesTheFieldsOfSaslInASingleValue(String descriptor) {
        assertHidden(descriptor + list(symbol("XOAUTH2"), binary(SECRET), string(SECRET), string(SECRET)), "--value");
        assertHidden(descriptor + binary(SECRET), "--value");
    }

    @Test
    void showsTheMechanismBesideAHiddenResponse() {
        String init = "00" + symbol("amqp:sasl-init:list") + list(symbol("PLAIN"), binary(SECRET));

        assertThat(inspect(init, "--value")).contains("symbol PLAIN", "binary ***");
        assertHidden("005377" + init);
    }

    @Test
    void hidesAPlainResponseWithoutItsDescriptor() {
        assertHidden(list(symbol("PLAIN"), binary("\0ann\0" + SECRET)), "--value");
        assertHidden(binary("admin\0ann\0" + SECRET), "--value");
    }

    @Test
    void hidesTheBodyOfARequestThatSetsAToken() {
        assertHidden("005374" + map(string("operation"), string("put-token")) + "005377" + string(SECRET));
        assertHidden("005373" + list(NULL, NULL, string("$cbs")) + "005375" + binary(SECRET));
        assertHidden("005373" + list(NULL, NULL, string("/auth/tokens")) + "005377" + binary(SECRET));
        assertHidden("005373" + list(NULL, NULL, NULL, string("set-token")) + "005377" + string(SECRET));
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "security_token", "Authorization", "token", "client.secret", "apiKey"})
    void hidesAValueWhoseNameSuggestsASecret(String name) {
        assertHidden("005374" + map(string(name), string(SECRET)) + "005377" + NULL);
        assertHidden("005372" + map(symbol(name), binary(SECRET)) + "005377" + NULL);
        assertHidden(map(symbol(name), list(string(SECRET))), "--value");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SharedAccessSignature sr=x&sig=%s&skn=send",
                "Endpoint=sb://shop/;SharedAccessKeyName=send;SharedAccessKey=%s",
                "Bearer eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbm4ifQ.%s",
                "amqps://ann:%s@broker/orders"
            })
    void hidesACredentialByItsFormInAnyValue(String form) {
        String text = form.formatted(SECRET);

        assertHidden(string(text), "--value");
        assertHidden("005375" + binary(text));
        assertHidden("005373" + list(NULL, NULL, string(text)) + "005377" + NULL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"amqp://broker:5672/a@b", "design=new", "eyJ", "\0a\0b", "ann@shop.example"})
    void keepsOrdinaryValues(String text) {
        assertThat(inspect("005375" + binary(text))).contains(hex(text));
    }

    @Test
    void keepsALockToken() {
        assertThat(inspect(map(symbol("x-opt-lock-token"), string("17")), "--value"))
                .contains("string 17");
    }

    private static void assertHidden(String input, String... options) {
        assertThat(inspect(input, options)).contains("***").doesNotContain(SECRET, hex(SECRET));
    }

    private static String inspect(String input, String... options) {
        List<String> words = new ArrayList<>(List.of("inspect", "--hex-lines"));
        words.addAll(List.of(options));
        CommandLine.Outcome outcome = CommandLine.runLines(List.of(input), words.toArray(String[]::new));
        assertThat(outcome.code()).as(outcome.out()).isZero();
        return outcome.out();
    }

    private static String list(String... elements) {
        return compound("c0", elements);
    }

    private static String map(String key, String value) {
        return compound("c1", key, value);
    }

    private static String compound(String code, String... elements) {
        return sized(code, "%02x".formatted(elements.length) + String.join("", elements));
    }

    private static String binary(String text) {
        return sized("a0", hex(text));
    }

    private static String string(String text) {
        return sized("a1", hex(text));
    }

    private static String symbol(String text) {
        return sized("a3", hex(text));
    }

    private static String sized(String code, String content) {
        return code + "%02x".formatted(content.length() / 2) + content;
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }
}
