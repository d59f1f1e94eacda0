package dev.postage.report.verdict.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RenameDetectorTest {
    private static final Counts COST = new Counts(70, 1, 16);
    private static final Counts OTHER = new Counts(90, 1, 16);

    private static MethodKey method(String className, String name, String descriptor) {
        return new MethodKey(className, name, descriptor);
    }

    @Test
    void findsMethodsUnderTheirNewNames() {
        MethodKey lambda = method("a.Timer", "lambda$record$3", "()V");
        MethodKey sameLambda = method("a.Timer", "lambda$record$4", "()V");
        MethodKey parameters = method("a.Timer", "stop", "(J)V");
        MethodKey otherParameters = method("a.Timer", "stop", "(JJ)V");
        MethodKey moved = method("a.Clock", "now", "()J");
        MethodKey movedTo = method("a.time.Clock", "now", "()J");
        MethodKey renamed = method("a.Timer", "run", "(I)V");
        MethodKey renamedTo = method("a.Timer", "execute", "(I)V");
        assertThat(RenameDetector.between(
                        Map.of(lambda, COST, parameters, COST, moved, COST, renamed, COST),
                        Map.of(sameLambda, OTHER, otherParameters, OTHER, movedTo, OTHER, renamedTo, COST)))
                .isEqualTo(Map.of(sameLambda, lambda, otherParameters, parameters, movedTo, moved, renamedTo, renamed));
    }

    @Test
    void doesNotPairAmbiguousMethods() {
        MethodKey one = method("a.Timer", "stop", "(J)V");
        MethodKey two = method("a.Timer", "stop", "(I)V");
        MethodKey now = method("a.Timer", "stop", "()V");
        assertThat(RenameDetector.between(Map.of(one, COST, two, OTHER), Map.of(now, new Counts(1, 0, 0))))
                .isEmpty();
        // all others of a package are no method
        assertThat(RenameDetector.between(Map.of(method("a.b", "*", ""), COST), Map.of(method("a.c", "*", ""), COST)))
                .isEmpty();
    }
}
