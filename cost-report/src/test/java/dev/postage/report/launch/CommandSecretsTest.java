package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandSecretsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "curl -H 'Authorization: Bearer opal' x",
                "curl -H \"X-Api-Key: opal\"",
                "curl -u ann:opal x",
                "curl -H 'Cookie: id=opal'",
                "http://ann:opal@localhost/",
                "curl 'http://localhost/a?n={n}&token=opal'",
                "curl -d '{\"password\":\"opal\"}'",
                "curl -d \"{\\\"password\\\": \\\"opal\\\"}\"",
                "PGPASSWORD=opal ./load",
                "./load --password opal",
                "k6 run -e API_KEY=opal"
            })
    void findsAValueByItsName(String command) {
        assertThat(CommandSecrets.in(command)).contains("opal");
    }

    @Test
    void findsAKeyByItsShape() {
        assertThat(CommandSecrets.in("./load {n} a81fc09be2")).containsExactly("a81fc09be2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "curl -fsS -H content-type:application/json -d @order.json 'http://127.0.0.1:{port}/auth/products/sku-1?[1-{n}]'",
                "curl -H \"Authorization: Bearer $TOKEN\" -u \"ann:${PASSWORD}\"",
                "k6 run -u 4 --iterations {n} -e PORT={port} load.js",
                "{env:APP_LOAD}"
            })
    void leavesOrdinaryCommandsAlone(String command) {
        assertThat(CommandSecrets.in(command)).isEmpty();
    }
}
