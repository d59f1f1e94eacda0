package dev.postage.agent.probe.vm;

import static dev.postage.agent.probe.vm.Formula.RESULT;
import static dev.postage.agent.probe.vm.Formula.constant;
import static dev.postage.agent.probe.vm.Formula.field;
import static dev.postage.agent.probe.vm.Formula.operand;

import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import dev.postage.agent.probe.vm.Formula.Argument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * The uncounted methods of all supported JDKs whose work grows with their input, each with the formula for its bytes.
 * If a method has become the only caller of its intrinsic, as most of those for strings have in JDK 27, the formula
 * stays with that method.
 *
 * <p>A search counts the bytes up to the end of the match, each once even if it backtracks. A comparison counts one
 * side, up to the first difference. All bytes weigh the same, although hashing one takes far longer than comparing one.
 */
final class IntrinsicFormulas {
    private static final String LATIN1 = "java/lang/StringLatin1";
    private static final String UTF16 = "java/lang/StringUTF16";
    private static final String CODING = "java/lang/StringCoding";
    private static final String ARRAYS = "java/util/Arrays";
    private static final String SUPPORT = "jdk/internal/util/ArraysSupport";
    private static final String DIGESTS = "sun/security/provider/";
    private static final String CIPHERS = "com/sun/crypto/provider/";
    private static final String BIG = "java/math/BigInteger";
    private static final int AES_BLOCK = 16;

    /** In earlier releases, sorting is counted as instructions. */
    private static final int FIRST_JDK_WITH_INTRINSIC_SORT = 22;

    /** From then on, {@code hasNegatives} is an ordinary method that calls {@code countPositives}. */
    private static final int FIRST_JDK_THAT_COUNTS_POSITIVES = 19;

    private final int jdk;

    /** The methods, as {@link JdkMethodCheck} names them. A JDK must have one of each inner list. */
    final List<List<String>> required = new ArrayList<>();

    /** By class, and then by name and descriptor. Instance methods start with {@code this.}. */
    private final Map<String, Map<String, Formula>> formulas = new HashMap<>();

    IntrinsicFormulas(int jdk) {
        this.jdk = jdk;
        searches();
        comparisons();
        conversions();
        arrays();
        hashes();
        ciphers();
        bigIntegers();
    }

    Optional<Formula> of(Call call) {
        Map<String, Formula> methods = formulas.get(call.owner());
        if (methods == null) {
            return Optional.empty();
        }
        String receiver = call.opcode() == Opcodes.INVOKESTATIC ? "" : "this.";
        return Optional.ofNullable(methods.get(receiver + call.name() + call.descriptor()));
    }

    private void searches() {
        addEither(
                LATIN1, "indexOfChar([BIII)I", "indexOfChar0([BIII)I", search(operand(2), operand(3), constant(1), 1));
        addEither(UTF16, "indexOfChar([BIII)I", "indexOfChar0([BIII)I", search(operand(2), operand(3), constant(1), 2));
        substringSearch(LATIN1, "indexOf", 1, 1);
        substringSearch(UTF16, "indexOf", 2, 2);
        substringSearch(UTF16, "indexOfLatin1", 2, 1);
    }

    private void substringSearch(String owner, String name, int width, int wantedWidth) {
        Argument[] whole = {RESULT, operand(0), constant(width), operand(1), constant(wantedWidth)};
        add(owner, name + "([B[B)I", new Formula("searched", "(I[BI[BI)J", whole));
        add(owner, name + "([BI[BII)I", search(operand(4), operand(1), operand(3), width));
    }

    private void comparisons() {
        Argument one = operand(0);
        Argument other = operand(1);
        add(LATIN1, "equals([B[B)Z", new Formula("equalStrings", "(Z[B[B)J", RESULT, one, other));
        add(LATIN1, "compareTo([B[B)I", new Formula("compared", "([B[BI)J", one, other, constant(1)));
        add(UTF16, "compareTo([B[B)I", new Formula("compared", "([B[BI)J", one, other, constant(2)));
        add(LATIN1, "compareToUTF16([B[B)I", new Formula("comparedMixed", "([B[B)J", one, other));
        add(UTF16, "compareToLatin1([B[B)I", new Formula("comparedMixed", "([B[B)J", other, one));
        add(ARRAYS, "equals([B[B)Z", new Formula("equalArrays", "(Z[B[B)J", RESULT, one, other));
        add(ARRAYS, "equals([C[C)Z", new Formula("equalArrays", "(Z[C[C)J", RESULT, one, other));
        // the only counted caller compares memory segments, whose elements are bytes
        add(
                SUPPORT,
                "vectorizedMismatch(Ljava/lang/Object;JLjava/lang/Object;JII)I",
                new Formula("comparedMemory", "(II)J", RESULT, operand(4)));
    }

    private void conversions() {
        Argument[] scan = {RESULT, operand(0), operand(1), operand(2)};
        if (jdk >= FIRST_JDK_THAT_COUNTS_POSITIVES) {
            add(CODING, "countPositives([BII)I", new Formula("ascii", "(I[BII)J", scan));
        } else {
            add(CODING, "hasNegatives([BII)Z", new Formula("ascii", "(Z[BII)J", scan));
        }
        addEither(CODING, "implEncodeAsciiArray([CI[BII)I", "encodeAsciiArray0([CI[BII)I", length(RESULT, 2));
        addEither(CODING, "implEncodeISOArray([BI[BII)I", "encodeISOArray0([BI[BII)I", length(RESULT, 2));
        String encoder = "sun/nio/cs/ISO_8859_1$Encoder";
        addEither(encoder, "implEncodeISOArray([CI[BII)I", "encodeISOArray0([CI[BII)I", length(RESULT, 2));
        add(LATIN1, "inflate([BI[BII)V", length(operand(4), 1));
        add(LATIN1, "inflate([BI[CII)V", length(operand(4), 1));
        add(UTF16, "compress([BI[BII)I", length(operand(4), 2));
        add(UTF16, "compress([CI[BII)I", length(operand(4), 2));
        add(UTF16, "getChars([BII[CI)V", range(operand(1), operand(2), 2));
        add(UTF16, "toBytes([CII)[B", length(operand(2), 2));
        add("java/util/Base64$Encoder", "this.encodeBlock([BII[BIZ)V", range(operand(2), operand(3), 1));
        add("java/util/Base64$Decoder", "this.decode0([BII[B)I", range(operand(2), operand(3), 1));
    }

    private void arrays() {
        mismatches("[Z", 1);
        numbers("[B", "Ljava/nio/ByteBuffer;", 1);
        numbers("[C", "Ljava/nio/CharBuffer;", 2);
        numbers("[S", "Ljava/nio/ShortBuffer;", 2);
        numbers("[I", "Ljava/nio/IntBuffer;", 4);
        numbers("[F", "Ljava/nio/FloatBuffer;", 4);
        numbers("[J", "Ljava/nio/LongBuffer;", 8);
        numbers("[D", "Ljava/nio/DoubleBuffer;", 8);
    }

    private void numbers(String array, String buffer, int width) {
        mismatches(array, width);
        add("java/nio/BufferMismatch", "mismatch(" + buffer + "I" + buffer + "II)I", mismatch(operand(4), width));
        if (jdk >= FIRST_JDK_WITH_INTRINSIC_SORT) {
            String sorter = "java/util/DualPivotQuicksort";
            required.add(List.of(
                    put(sorter, "sort(" + array + "II)V", range(operand(1), operand(2), width)),
                    put(sorter, "sort(" + array + "III)V", range(operand(2), operand(3), width))));
        }
    }

    private void mismatches(String array, int width) {
        add(SUPPORT, "mismatch(" + array + array + "I)I", mismatch(operand(2), width));
        add(SUPPORT, "mismatch(" + array + "I" + array + "II)I", mismatch(operand(4), width));
    }

    /** CRC32 and Adler32 are native in any JVM, so {@link NativeAmountProbe} counts them. */
    private void hashes() {
        add(
                SUPPORT,
                "vectorizedHashCode(Ljava/lang/Object;IIII)I",
                new Formula("elements", "(II)J", operand(2), operand(4)));
        add("java/util/zip/CRC32C", "updateBytes(I[BII)I", range(operand(2), operand(3), 1));
        add("java/util/zip/CRC32C", "updateDirectByteBuffer(IJII)I", range(operand(2), operand(3), 1));
        add(DIGESTS + "DigestBase", "this.implCompress([BI)V", length(field(0, "blockSize", "I"), 1));
        add(DIGESTS + "DigestBase", "this.implCompressMultiBlock0([BII)I", range(operand(2), RESULT, 1));
        // these call it themselves for the last block
        for (String digest : new String[] {"MD5", "SHA", "SHA2"}) {
            add(DIGESTS + digest, "this.implCompress([BI)V", length(constant(64), 1));
        }
        add(DIGESTS + "SHA5", "this.implCompress([BI)V", length(constant(128), 1));
    }

    private void ciphers() {
        for (String direction : new String[] {"Encrypt", "Decrypt"}) {
            String aes = "this.impl" + direction + "Block([BI[BI)V";
            Formula block = length(constant(1), AES_BLOCK);
            required.add(List.of(put(CIPHERS + "AESCrypt", aes, block), put(CIPHERS + "AES_Crypt", aes, block)));
            add(CIPHERS + "CipherBlockChaining", "this.impl" + direction + "([BII[BI)I", length(operand(3), 1));
            add(CIPHERS + "ElectronicCodeBook", "this.implECB" + direction + "([BII[BI)I", length(operand(3), 1));
        }
        add(CIPHERS + "CounterMode", "this.implCrypt([BII[BI)I", length(operand(3), 1));
        add(CIPHERS + "GHASH", "processBlocks([BII[J[J)V", length(operand(2), AES_BLOCK));
        // it does the work of the two above, and leaves the rest to them
        String combined = "implGCMCrypt0([BII[BI[BIL" + CIPHERS + "GCTR;L" + CIPHERS + "GHASH;)I";
        add(CIPHERS + "GaloisCounterMode", combined, length(RESULT, 2));
        add(CIPHERS + "Poly1305", "this.processMultipleBlocks([BII[J[J)V", length(operand(3), 1));
    }

    private void bigIntegers() {
        add(BIG, "implMultiplyToLen([II[II[I)[I", new Formula("multiplied", "(II)J", operand(1), operand(3)));
        add(BIG, "implSquareToLen([II[II)[I", new Formula("multiplied", "(II)J", operand(1), operand(1)));
        add(BIG, "implMulAdd([I[IIII)I", length(operand(3), 4));
        add(BIG, "shiftLeftImplWorker([I[IIII)V", length(operand(4), 4));
        add(BIG, "shiftRightImplWorker([I[IIII)V", length(operand(4), 4));
        Formula power = new Formula("raised", "([I[I)J", field(1, "mag", "[I"), field(2, "mag", "[I"));
        add(BIG, "this.oddModPow(L" + BIG + ";L" + BIG + ";)L" + BIG + ";", power);
    }

    private static Formula mismatch(Argument length, int width) {
        return search(constant(0), length, constant(1), width);
    }

    private static Formula search(Argument from, Argument to, Argument matchLength, int width) {
        return new Formula("searched", "(IIIII)J", RESULT, from, to, matchLength, constant(width));
    }

    private static Formula length(Argument elements, int width) {
        return range(constant(0), elements, width);
    }

    private static Formula range(Argument from, Argument to, int width) {
        return new Formula("range", "(III)J", from, to, constant(width));
    }

    private void add(String owner, String method, Formula formula) {
        required.add(List.of(put(owner, method, formula)));
    }

    /** For a method that was renamed. No JDK may have both names, or its bytes would count twice. */
    private void addEither(String owner, String oldMethod, String newMethod, Formula formula) {
        required.add(List.of(put(owner, oldMethod, formula), put(owner, newMethod, formula)));
    }

    private String put(String owner, String method, Formula formula) {
        formulas.putIfAbsent(owner, new HashMap<>());
        formulas.get(owner).put(method, formula);
        return owner + "#" + method.substring(method.indexOf('.') + 1);
    }
}
