package dev.postage.report.measure.compiled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.CompiledCode.Reason;
import dev.postage.report.runs.CompiledCode.Refusal;
import java.io.StringReader;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import org.junit.jupiter.api.Test;

final class CompilationLogTest {
    private static final String COMPILED = "<nmethod compile_id='7' compiler='c2'/>";
    private static final String TOO_LONG = "<call method='11'/><inline_fail reason='hot method too big'/>";

    @Test
    void findsAnOwnMethodThatIsTooLong() throws XMLStreamException {
        assertThat(refusals(COMPILED, TOO_LONG)).containsExactly(new Refusal(Reason.TOO_LONG, "shop.Till#price", ""));
        assertThat(refusals(COMPILED, TOO_LONG.replace("11", "12"))).isEmpty();
    }

    @Test
    void ignoresCodeThatIsNotOptimisedOrNoLongerUsed() throws XMLStreamException {
        assertThat(refusals(COMPILED.replace("c2", "c1"), TOO_LONG)).isEmpty();
        assertThat(refusals(COMPILED + "<make_not_entrant compile_id='7'/>", TOO_LONG))
                .isEmpty();
    }

    @Test
    void aCallIsMegamorphicWithAThirdReceiverAndNoMajorOne() throws XMLStreamException {
        String call =
                "<call method='12' count='100' receiver_count='%d' receiver2_count='%d'/><inline_fail reason='virtual call'/>";

        assertThat(refusals(COMPILED, call.formatted(40, 30)))
                .containsExactly(new Refusal(Reason.MEGAMORPHIC, "shop.Till#add", "java.lang.invoke.Invokers#link"));
        assertThat(refusals(COMPILED, call.formatted(60, 40))).isEmpty();
        assertThat(refusals(COMPILED, call.formatted(90, 5))).isEmpty();
    }

    @Test
    void aHandleThatIsNoConstantBelongsToTheMethodThatUsesIt() throws XMLStreamException {
        assertThat(refusals(
                        COMPILED,
                        "<parse method='12'><call method='12'/><inline_fail reason='receiver not constant'/></parse>"))
                .containsExactly(new Refusal(Reason.NOT_CONSTANT, "shop.Till#add", ""));
    }

    private static Set<Refusal> refusals(String events, String inAdd) throws XMLStreamException {
        String log = """
                <hotspot_log><tty>%s</tty><compilation_log><task compile_id='7'>
                <klass id='1' name='shop.Till'/><klass id='2' name='java.lang.invoke.Invokers'/>
                <method id='10' holder='1' name='add'/><method id='11' holder='1' name='price'/>
                <method id='12' holder='2' name='link'/>
                <parse method='10'>%s</parse>
                </task></compilation_log></hotspot_log>
                """.formatted(events, inAdd);
        return CompilationLog.refusals(
                new StringReader(log), method -> method.className().startsWith("shop."));
    }
}
