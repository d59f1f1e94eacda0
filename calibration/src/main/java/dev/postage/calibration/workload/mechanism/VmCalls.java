package dev.postage.calibration.workload.mechanism;

import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Native methods of the JVM that make no system call. */
final class VmCalls {
    private static final int CALLS = 16;

    private VmCalls() {}

    static Workload clock() {
        long[] readings = new long[CALLS];
        return index -> {
            for (int i = 0; i < CALLS; i += 2) {
                readings[i] = System.nanoTime();
                readings[i + 1] = System.currentTimeMillis();
            }
            return readings[index & ~1] <= readings[CALLS - 2] ? 1 : 0;
        };
    }

    static Workload classQueries() {
        Object[] kinds = {"text", 1, new int[0], 2.0};
        Object[] objects = IntStream.of(Bytecodes.numbers())
                .mapToObj(value -> kinds[value % kinds.length])
                .toArray();
        return index -> {
            long sum = index;
            for (Object object : objects) {
                Class<?> type = object.getClass();
                sum += (type.isArray() ? 1 : 0) + (type.isInterface() ? 2 : 0);
            }
            return sum;
        };
    }

    static Workload math() {
        return index -> {
            double sum = 0;
            for (int i = 1; i <= CALLS; i++) {
                double x = index + i / 7.0;
                sum += Math.sin(x) + Math.log(x) + Math.exp(-x) + Math.pow(x, 0.3);
            }
            return Math.round(sum);
        };
    }

    static Workload intern() throws Exception {
        List<String> interned = Samples.map(Samples.texts(16), String::intern);
        List<String> names = Samples.texts(16);
        return index -> names.get(index).intern().equals(interned.get(index)) ? 1 : 0;
    }

    /** Throws and catches an exception, the given number of frames below the handler. */
    static Workload exceptions(int depth) {
        Exception[] caught = new Exception[1];
        return index -> {
            caught[0] = failBelow(depth);
            return caught[0].getMessage().length();
        };
    }

    private static Exception failBelow(int depth) {
        if (depth > 0) {
            return failBelow(depth - 1);
        }
        try {
            throw new IOException("rejected");
        } catch (IOException e) {
            return e;
        }
    }
}
