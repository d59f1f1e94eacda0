package dev.postage.report.compare.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

class CallDistancesTest {
    interface Price {
        int cents();
    }

    static class Net {
        public int cents() {
            return 1;
        }
    }

    static final class Gross extends Net implements Price {}

    static class Bench {
        int direct() {
            return new Net().cents();
        }

        int throughInterface(Price price) {
            return price.cents();
        }

        IntSupplier throughLambda() {
            return () -> direct() + 1;
        }

        String elsewhere() {
            return toString();
        }
    }

    static final class Heir extends Bench {}

    @Test
    void followsInterfacesLambdasAndInheritance() throws IOException {
        CallDistances distances = distancesTo("cents", "()I");

        String bench = Bench.class.getName();
        assertThat(distances.from(bench + "#direct")).hasValue(1);
        assertThat(distances.from(bench + "#throughInterface")).hasValue(1);
        assertThat(distances.from(bench + "#throughLambda")).hasValue(3);
        assertThat(distances.from(Heir.class.getName() + "#direct")).hasValue(1);
        assertThat(distances.from(bench + "#elsewhere")).isEmpty();
    }

    @Test
    void reachesAStaticInitialiserThroughAnyMethodOfItsClass() throws IOException {
        CallDistances distances = distancesTo("<clinit>", "()V");

        assertThat(distances.from(Bench.class.getName() + "#direct")).hasValue(1);
        assertThat(distances.from(Bench.class.getName() + "#elsewhere")).isEmpty();
    }

    private static CallDistances distancesTo(String method, String descriptor) throws IOException {
        List<byte[]> classes = new ArrayList<>(List.of(new byte[] {1, 2, 3}));
        for (Class<?> type : List.of(Price.class, Net.class, Gross.class, Bench.class, Heir.class)) {
            try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                classes.add(in.readAllBytes());
            }
        }
        return new CallDistances(classes, List.of(new MethodKey(Net.class.getName(), method, descriptor)));
    }
}
