package dev.postage.calibration.workload.mechanism;

import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Loops that are dominated by one kind of bytecode. */
final class Bytecodes {
    private static final int LENGTH = 256;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Bytecodes() {}

    static Workload arithmetic() {
        int[] values = numbers();
        return index -> {
            long sum = index;
            int mix = 0;
            for (int value : values) {
                sum += (value >>> 3) * 5L + (value & 0xFF);
                mix = (mix << 1) ^ value;
            }
            return sum + mix;
        };
    }

    static Workload division() {
        int[] values = numbers();
        return index -> {
            long sum = 0;
            for (int value : values) {
                sum += (Integer.MAX_VALUE - index) / value + 1_000_000_007L % value;
            }
            return sum;
        };
    }

    /** Four receiver classes keep the JIT compiler from inlining the call. */
    static Workload virtualCalls() {
        Number[] kinds = {1, 2L, 3.0, (short) 4};
        Number[] numbers = IntStream.of(numbers())
                .mapToObj(value -> kinds[value % kinds.length])
                .toArray(Number[]::new);
        return index -> {
            long sum = index;
            for (Number number : numbers) {
                sum += number.longValue();
            }
            return sum;
        };
    }

    static Workload interfaceCalls() {
        Object[] kinds = {List.of(1), Set.of(1, 2, 3), new ArrayList<>(List.of(1, 2)), new PriorityQueue<>(List.of(1))};
        Object[] objects = IntStream.of(numbers())
                .mapToObj(value -> kinds[value % kinds.length])
                .toArray();
        return index -> {
            long sum = index;
            for (Object object : objects) {
                if (object instanceof Collection<?> collection) {
                    sum += collection.size();
                }
            }
            return sum;
        };
    }

    static Workload bufferAccessors() {
        ByteBuffer buffer = ByteBuffer.allocate(LENGTH * 11);
        int[] values = numbers();
        return index -> {
            buffer.clear();
            for (int value : values) {
                buffer.putLong(value + (long) index).putShort((short) value).put((byte) value);
            }
            long sum = 0;
            for (buffer.flip(); buffer.hasRemaining(); ) {
                sum += buffer.getLong() + buffer.getShort() + buffer.get();
            }
            return sum;
        };
    }

    static Workload varHandles() {
        List<byte[]> payloads = Samples.payloads(2_048);
        return index -> {
            byte[] payload = payloads.get(index);
            long hash = 0;
            for (int offset = 0; offset + Long.BYTES <= payload.length; offset += Long.BYTES) {
                hash = (hash >>> 1) ^ (long) LONGS.get(payload, offset);
            }
            return hash;
        };
    }

    static int[] numbers() {
        return new Random(LENGTH).ints(LENGTH, 1, 1_000_000).toArray();
    }
}
