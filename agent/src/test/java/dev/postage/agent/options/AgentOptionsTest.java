package dev.postage.agent.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.agent.instrument.plan.DeliveryPoint;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentOptionsTest {
    @Test
    void commasPartOptions() {
        AgentOptions options =
                AgentOptions.parse("out=/tmp/a b,delivery=app.Main#handle,expect=5,exclude=app.gen.*,pin=on");
        assertThat(options.out()).isEqualTo(Path.of("/tmp/a b"));
        assertThat(options.deliveries()).containsExactly(new DeliveryPoint("app/Main", "handle"));
        assertThat(options.expected()).isEqualTo(5);
        assertThat(options.excluded()).extracting(Pattern::pattern).hasSize(1);
        assertThat(options.pinned()).isTrue();
    }

    @Test
    void twoCommasAreOneOfAValue() {
        AgentOptions options = AgentOptions.parse(
                "out=/tmp/a,, b/counts,delivery=!shop.Till#rings up,, twice,delivery=a.B#,,,,c,,,exclude=x,,y.*,pin=on");
        assertThat(options.out()).isEqualTo(Path.of("/tmp/a, b/counts"));
        assertThat(options.deliveries())
                .isEqualTo(
                        List.of(new DeliveryPoint("!shop/Till", "rings up, twice"), new DeliveryPoint("a/B", ",,c,")));
        assertThat(options.excluded())
                .singleElement()
                .satisfies(pattern -> assertThat("x,y.Z").matches(pattern));
        assertThat(options.pinned()).isTrue();
    }

    @Test
    void theNumberOfTheProcessCanBeInAName() {
        long process = ProcessHandle.current().pid();
        assertThat(AgentOptions.parse("out=/tmp/{pid}/{pid}.counts").out())
                .isEqualTo(Path.of("/tmp/" + process + "/" + process + ".counts"));
    }

    @Test
    void deliveryPointsAreToldApartWhereNothingIsFixed() {
        assertThat(AgentOptions.parse("out=a").separateRows()).isTrue();
        assertThat(AgentOptions.parse("out=a,pin=on").separateRows()).isFalse();
        assertThat(AgentOptions.parse("out=a,apart=on,pin=on").separateRows()).isTrue();
        assertThat(AgentOptions.parse("out=a,apart=off").separateRows()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"out=a,", ",out=a", "out", "out=", "out=a,expect", "out=a,twice, b=c"})
    void whatIsNoOptionIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> AgentOptions.parse(text));
    }
}
