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
                "curl -fsSu ann:opal x",
                "curl -uann:opal x",
                "/usr/bin/curl -sUann:opal x",
                "curl -su ann:'opal' x",
                "curl -su \\\n ann:opal x",
                "curl -su \"$USER:opal\" x",
                "curl --cert my.pem:opal x",
                "curl -sb 'a=1; id=opal' x",
                "curl --cookie \"a=$A; id=opal\" x",
                "curl -H 'Cookie: a=1; id=opal' x",
                "wrk -H 'Authorization: JWT opal' x",
                "ab -n {n} -A ann:opal x",
                "ab -kPann:opal x",
                "ab -C id=opal x",
                "mysql -uroot -popal shop",
                "seq {n} | xargs -n1 mosquitto_pub -Popal -m",
                "sh -c 'redis-benchmark -aopal'",
                "ldapsearch -xw opal",
                "./load --login ann:opal",
                "mkdir -p out && ./load -p opal",
                "curl ann:opal@localhost:{port}/a",
                "curl --cert ./client.p12:opal x",
                "curl -d 'user[password]=opal'",
                "curl -d '<password>opal</password>'",
                "WHO=ann:opal; curl -u $WHO x",
                "time ./load -p opal",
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
                "curl -fsSu \"ann:$PASSWORD\" -XPUT -dquantity=2 -oout.bin localhost:{port}/a",
                "curl -s localhost:{port}/a -d '{\"a\":\"b\"}'",
                "ab -n {n} -p order.json -T application/json http://localhost:{port}/",
                "mkdir -p results && mvn -q gatling:test -P load",
                "redis-benchmark -p 6379 -n {n}",
                "mysql -p\"$PASSWORD\" -P3306 shop",
                "./load -p {port} --server localhost:9092",
                "curl -s \"localhost:{port}?n=[1-{n}]\"",
                "curl -s localhost:$PORT/orders -w status:%{http_code} -u \"$API_KEY:\"",
                "seq {n} | xargs -P $(nproc) ./send",
                "npm run --silent test:load",
                "docker compose -p shop run --rm redis:alpine",
                "pytest -q test_load.py::test_orders",
                "{env:APP_LOAD}"
            })
    void leavesOrdinaryCommandsAlone(String command) {
        assertThat(CommandSecrets.in(command)).isEmpty();
        assertThat(CommandSecrets.areIn(command)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysql -pabc",
                "PGPASSWORD=pg pgbench",
                "curl -su a:b x",
                "curl -u 'ann:pa$word' x",
                "curl -u ann:pa\\$word x",
            })
    void noticesAPasswordThatIsShortOrLooksLikeAVariable(String command) {
        assertThat(CommandSecrets.areIn(command)).isTrue();
    }
}
