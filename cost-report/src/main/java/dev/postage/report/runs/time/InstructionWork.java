package dev.postage.report.runs.time;

import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.InstructionMix.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** Decides which kinds of work the instructions of a method are. */
public final class InstructionWork {
    /** The shares of a method add up to this, or to less if some of its work is counted in another way. */
    public static final int WHOLE = InstructionMix.WHOLE;

    private static final String CRYPTO = "com.sun.crypto.provider.";
    private static final String DIGESTS = "sun.security.provider.";

    /**
     * Classes that consist of intrinsics and their helpers. The JIT replaces the helpers along with their callers, so the whole class
     * has one price.
     */
    private static final Map<String, Work> INTRINSIC_CLASSES = Map.ofEntries(
            Map.entry("jdk.internal.misc.Unsafe", Work.INTRINSIC),
            Map.entry(DIGESTS + "MD5", Work.MD5),
            Map.entry(DIGESTS + "SHA", Work.DIGEST),
            Map.entry(DIGESTS + "SHA2", Work.DIGEST),
            Map.entry(DIGESTS + "SHA5", Work.SHA512),
            Map.entry(DIGESTS + "ByteArrayAccess", Work.FORCED_INLINE),
            Map.entry(CRYPTO + "AESCrypt", Work.CIPHER),
            Map.entry(CRYPTO + "AES_Crypt", Work.CIPHER),
            Map.entry(CRYPTO + "GHASH", Work.GHASH));

    private InstructionWork() {}

    /**
     * Divides a method's instructions among the kinds of work.
     *
     * @param className binary name of the method's class
     * @param shares takes kinds with their shares of {@link #WHOLE}, which may be 0; a kind may come more than once
     */
    public static void divide(String className, InstructionMix mix, ObjIntConsumer<Work> shares) {
        if (mix.shape() == InstructionMix.Shape.INTRINSIC_LOOP && className.equals("java.util.zip.CRC32C")) {
            // priced by the byte, because most JVMs never run this bytecode
            return;
        }
        Optional<Work> whole = ofWholeMethod(className, mix);
        int fences = mix.share(Kind.VOLATILE_WRITE);
        shares.accept(Work.ATOMIC, fences);
        if (whole.isPresent()) {
            shares.accept(whole.get(), WHOLE - fences);
            return;
        }
        shares.accept(Work.DIVISION, mix.share(Kind.DIVISION));
        shares.accept(Work.ARRAY, mix.share(Kind.ARRAY));
        shares.accept(Work.INTERFACE_CALL, mix.share(Kind.INTERFACE_CALL));
        shares.accept(Work.TYPE_CHECK, mix.share(Kind.TYPE_CHECK));
        // inlining saves none of the above, and most of the rest
        ObjIntConsumer<Work> rest = mix.shape() == InstructionMix.Shape.ACCESSOR
                ? (_, share) -> shares.accept(Work.ACCESSOR, share)
                : shares;
        rest.accept(Work.MOVE, mix.moves());
        rest.accept(Work.ARITHMETIC, mix.share(Kind.ARITHMETIC));
        rest.accept(Work.FIELD, mix.share(Kind.FIELD));
        rest.accept(Work.BRANCH, mix.share(Kind.BRANCH));
        rest.accept(Work.DIRECT_CALL, mix.share(Kind.DIRECT_CALL));
        rest.accept(Work.VIRTUAL_CALL, mix.share(Kind.VIRTUAL_CALL));
    }

    private static Optional<Work> ofWholeMethod(String className, InstructionMix mix) {
        return Optional.ofNullable(INTRINSIC_CLASSES.get(className)).or(() -> switch (mix.shape()) {
            case ORDINARY, ACCESSOR -> Optional.empty();
            case FORCED_INLINE -> Optional.of(Work.FORCED_INLINE);
            case INTRINSIC -> Optional.of(Work.INTRINSIC);
            case INTRINSIC_LOOP -> Optional.of(ofIntrinsicLoop(className));
        });
    }

    private static Work ofIntrinsicLoop(String className) {
        if (className.startsWith(CRYPTO)) {
            return Work.CIPHER;
        }
        if (className.startsWith(DIGESTS)) {
            return Work.DIGEST;
        }
        if (className.startsWith("java.util.Base64")) {
            return Work.BASE64;
        }
        return className.equals("java.math.BigInteger") ? Work.BIG_INTEGER : Work.VECTOR;
    }
}
