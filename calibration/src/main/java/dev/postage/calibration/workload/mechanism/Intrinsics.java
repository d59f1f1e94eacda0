package dev.postage.calibration.workload.mechanism;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.Checksum;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** JDK methods that the JIT compiler replaces with hand-written machine code. */
final class Intrinsics {

    private Intrinsics() {}

    static Workload bits() {
        int[] values = Bytecodes.numbers();
        return index -> {
            long sum = index;
            for (int value : values) {
                sum += Long.bitCount(sum) + Integer.reverseBytes(value) + Integer.numberOfLeadingZeros(value);
            }
            return sum;
        };
    }

    static Workload strings() {
        List<String> texts = Samples.texts(2_000);
        List<String> equalTexts = Samples.texts(2_000);
        List<byte[]> encoded = Samples.payloads(2_000);
        return index -> {
            String text = texts.get(index);
            long equal = text.equals(equalTexts.get(index)) ? 1 : 0;
            return equal + text.indexOf('.') + Arrays.mismatch(text.getBytes(UTF_8), encoded.get(index));
        };
    }

    static Workload checksum(Checksum checksum) {
        List<byte[]> payloads = Samples.payloads(4_096);
        return index -> {
            checksum.reset();
            checksum.update(payloads.get(index));
            return checksum.getValue();
        };
    }

    static Workload digest(String algorithm) throws Exception {
        MessageDigest digest = MessageDigest.getInstance(algorithm);
        List<byte[]> payloads = Samples.payloads(2_048);
        return index -> digest.digest(payloads.get(index))[0];
    }

    static Workload cipher() throws Exception {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        SecretKeySpec key = new SecretKeySpec(new byte[16], "AES");
        List<byte[]> payloads = Samples.payloads(2_048);
        ByteBuffer nonce = ByteBuffer.allocate(12);
        return index -> {
            nonce.putLong(0, nonce.getLong(0) + 1);
            cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, nonce.array()));
            return cipher.doFinal(payloads.get(index)).length;
        };
    }

    static Workload chainedCipher() throws Exception {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"), new IvParameterSpec(new byte[16]));
        List<byte[]> payloads = Samples.payloads(2_048);
        return index -> cipher.doFinal(payloads.get(index)).length;
    }

    static Workload base64() {
        List<byte[]> payloads = Samples.payloads(3_000);
        return index -> Base64.getDecoder().decode(Base64.getEncoder().encode(payloads.get(index))).length;
    }

    static Workload bigInteger() throws Exception {
        List<BigInteger> numbers = Samples.map(Samples.payloads(160), BigInteger::new);
        return index -> numbers.get(index).multiply(numbers.get(index ^ 1)).bitLength();
    }
}
