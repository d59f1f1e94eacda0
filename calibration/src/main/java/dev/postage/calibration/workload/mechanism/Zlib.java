package dev.postage.calibration.workload.mechanism;

import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** The JDK's calls of zlib. */
final class Zlib {

    private Zlib() {}

    static Workload deflate(int level, int meanBytes) {
        Deflater deflater = new Deflater(level);
        List<byte[]> payloads = Samples.payloads(meanBytes);
        byte[] output = new byte[2 * meanBytes + 64];
        Workload deflating = index -> {
            deflater.reset();
            return compress(deflater, payloads.get(index), output);
        };
        return deflating.closing(deflater::end);
    }

    static Workload setUp() {
        List<byte[]> payloads = Samples.payloads(16);
        byte[] output = new byte[128];
        return index -> compressOnce(payloads.get(index), output);
    }

    static Workload inflate() throws Exception {
        byte[] output = new byte[16_384];
        List<byte[]> compressed =
                Samples.map(Samples.payloads(8_192), payload -> Arrays.copyOf(output, compressOnce(payload, output)));
        Inflater inflater = new Inflater();
        Workload inflating = index -> {
            inflater.reset();
            inflater.setInput(compressed.get(index));
            return inflater.inflate(output);
        };
        return inflating.closing(inflater::end);
    }

    private static int compressOnce(byte[] input, byte[] output) {
        Deflater deflater = new Deflater();
        try {
            return compress(deflater, input, output);
        } finally {
            deflater.end();
        }
    }

    private static int compress(Deflater deflater, byte[] input, byte[] output) {
        deflater.setInput(input);
        deflater.finish();
        return deflater.deflate(output);
    }
}
