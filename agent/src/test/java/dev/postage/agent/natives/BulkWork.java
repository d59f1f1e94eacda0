package dev.postage.agent.natives;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import java.util.zip.Deflater;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Passes known amounts of data to intrinsics. Its argument says how often to call each method that is marked as a row. */
public final class BulkWork {
    private final String text = "a".repeat(500) + "bc" + "a".repeat(498);
    private final String sameText = new String(text.toCharArray());
    private final String otherText = "a".repeat(1000);
    private final String wide = "a".repeat(300) + "\u20acbc" + "a".repeat(697);
    private final String otherWide = "a".repeat(999) + "\u20ac";
    private final byte[] bytes = text.getBytes(UTF_8);
    private final byte[] sameBytes = bytes.clone();
    private final byte[] otherBytes = otherText.getBytes(UTF_8);
    private final char[] chars = text.toCharArray();
    private final char[] otherChars = otherText.toCharArray();
    private final Checksum[] checksums = {new CRC32(), new CRC32C(), new Adler32()};
    private final ByteBuffer direct = ByteBuffer.allocateDirect(100);
    private final BigInteger big = BigInteger.ONE.shiftLeft(319).add(BigInteger.ONE);
    private final Deflater deflater = new Deflater();
    private final MessageDigest[] digests;
    private final Cipher cipher;
    private final Cipher feedback = Cipher.getInstance("AES/OFB/NoPadding");
    private final CharsetEncoder[] encoders = {US_ASCII.newEncoder(), ISO_8859_1.newEncoder(), UTF_8.newEncoder()};

    /** Keeps the compiler from dropping the calls. */
    public long sum;

    @interface Row {}

    private BulkWork() throws GeneralSecurityException {
        digests = new MessageDigest[] {
            MessageDigest.getInstance("MD5"), MessageDigest.getInstance("SHA-256"), MessageDigest.getInstance("SHA-512")
        };
        cipher = Cipher.getInstance("AES/CTR/NoPadding");
        feedback.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"), new IvParameterSpec(new byte[16]));
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"), new IvParameterSpec(new byte[16]));
    }

    public static void main(String[] arguments) throws GeneralSecurityException {
        BulkWork work = new BulkWork();
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            work.findsAtOnce();
            work.searches();
            work.searchesWideText();
            work.equatesText();
            work.ordersText();
            work.equatesArrays();
            work.findsMismatch();
            work.hashesArray();
            work.sorts();
            work.sumsUp();
            work.digests();
            work.encrypts();
            work.encryptsOneBlock();
            work.encodesCharacters();
            work.copiesWideText();
            work.converts();
            work.encodesBase64();
            work.multiplies();
            work.deflates();
        }
    }

    @Row
    void findsAtOnce() {
        sum += text.indexOf('a');
        sum += text.indexOf("aa");
    }

    @Row
    void searches() {
        sum += text.indexOf('z', 100);
        sum += text.indexOf("bc", 400);
        use(text.contains("zz"));
    }

    @Row
    void searchesWideText() {
        sum += wide.indexOf('b');
        sum += wide.indexOf("bc");
        sum += wide.indexOf("\u20acb", 200);
    }

    @Row
    void equatesText() {
        use(text.equals(sameText));
        use(text.equals(otherText));
        use(text.equals("short"));
    }

    @Row
    void ordersText() {
        sum += text.compareTo(otherText);
        sum += wide.compareTo(otherWide);
        sum += text.compareTo(wide);
        sum += wide.compareTo(text);
    }

    @Row
    void equatesArrays() {
        use(Arrays.equals(bytes, sameBytes));
        use(Arrays.equals(bytes, otherBytes));
        use(Arrays.equals(bytes, null));
        use(Arrays.equals(chars, otherChars));
        use(Arrays.equals(new long[10], new long[10]));
    }

    @Row
    void findsMismatch() {
        sum += Arrays.mismatch(bytes, 100, 1000, otherBytes, 100, 1000);
        sum += ByteBuffer.wrap(bytes).compareTo(ByteBuffer.wrap(otherBytes));
    }

    @Row
    void hashesArray() {
        sum += Arrays.hashCode(chars);
    }

    @Row
    void sorts() {
        Arrays.sort(new int[50]);
    }

    @Row
    void sumsUp() {
        for (Checksum checksum : checksums) {
            checksum.update(bytes, 10, 900);
            checksum.update(direct.clear());
        }
    }

    @Row
    void digests() {
        for (MessageDigest digest : digests) {
            sum += digest.digest(bytes)[0];
        }
    }

    @Row
    void encrypts() {
        sum += cipher.update(bytes, 0, 160)[0];
    }

    @Row
    void encryptsOneBlock() {
        sum += feedback.update(bytes, 0, 16)[0];
    }

    @Row
    void encodesCharacters() {
        for (CharsetEncoder encoder : encoders) {
            use(encoder.reset()
                    .encode(CharBuffer.wrap(chars), ByteBuffer.allocate(1000), true)
                    .isError());
        }
        sum += otherWide.getBytes(ISO_8859_1).length;
    }

    @Row
    void copiesWideText() {
        sum += new String(wide.toCharArray()).length();
    }

    @Row
    void converts() {
        sum += text.getBytes(UTF_8).length;
        sum += new String(text.toCharArray()).length();
    }

    @Row
    void encodesBase64() {
        sum += Base64.getDecoder().decode(Base64.getEncoder().encode(new byte[300])).length;
    }

    @Row
    void multiplies() {
        sum += big.multiply(big.negate()).signum();
        sum += BigInteger.valueOf(Long.MAX_VALUE).modPow(BigInteger.TEN, big).signum();
    }

    @Row
    void deflates() {
        deflater.reset();
        deflater.setInput(bytes);
        deflater.finish();
        sum += deflater.deflate(new byte[100]);
    }

    private void use(boolean result) {
        sum += result ? 1 : 0;
    }
}
