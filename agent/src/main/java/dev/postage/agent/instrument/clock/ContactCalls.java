package dev.postage.agent.instrument.clock;

import dev.postage.agent.contact.ContactEvent;
import dev.postage.agent.library.Libraries;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Makes a method report its contacts with the outside world: at its entry if it is one of the {@link ContactMethods}, and around
 * the calls that are listed here. Calls are used where the method is native, is declared by an interface, or is also called by
 * the JDK for purposes of its own. The added code has no branches and is not counted.
 */
public final class ContactCalls extends MethodVisitor {
    private static final String CONTACTS = "dev/postage/agent/boot/PostageContacts";

    /** The stack slots that the added code needs: a subject, a number, and an event or a mask. */
    private static final int STACK = 3;

    private static final int NONE = -1;

    private final String className;
    private final ClockUse use;
    private final List<ContactMethods.Entry> entries;
    private boolean changed;

    private ContactCalls(MethodVisitor next, String className, ClockUse use, List<ContactMethods.Entry> entries) {
        super(Opcodes.ASM9, next);
        this.className = className;
        this.use = use;
        this.entries = entries;
    }

    /** Applies this to every method of a class. */
    public static ClassVisitor in(ClassVisitor next) {
        return new ClassVisitor(Opcodes.ASM9, next) {
            private String className = "";
            private ClockUse use = ClockUse.WORK;
            private List<ContactMethods.Entry> ofClass = List.of();

            @Override
            public void visit(
                    int version, int access, String name, String signature, String superName, String[] interfaces) {
                className = name;
                use = ClockUse.of(name);
                ofClass = ContactMethods.of(name);
                cv.visit(version, access, name, signature, superName, interfaces);
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor written = cv.visitMethod(access, name, descriptor, signature, exceptions);
                List<ContactMethods.Entry> ofMethod = new ArrayList<>();
                for (ContactMethods.Entry entry : ofClass) {
                    if (entry.is(access, name, descriptor)) {
                        ofMethod.add(entry);
                    }
                }
                return new ContactCalls(written, className, use, ofMethod);
            }
        };
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        for (ContactMethods.Entry entry : entries) {
            entry.pushArguments(mv); // subject, number
            report(entry.event()); // (empty)
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        before(owner, name, descriptor);
        mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        if (use.ofJdk()) {
            after(owner, name, descriptor);
        }
    }

    private void before(String owner, String name, String descriptor) {
        // these calls are only left if the JVM has the machine's clock
        if ((name.equals("currentTimeMillis")
                        && owner.equals("java/lang/System")
                        && (!use.ofJdk() || use == ClockUse.DATE))
                || (name.equals("getNanoTimeAdjustment") && owner.equals("jdk/internal/misc/VM"))) {
            call("readsDate", "()V");
        } else if (use == ClockUse.INTERNAL
                && className.contains("/security/")
                && ClockUse.returnsDate(owner, name, descriptor)) {
            reportAlone(ContactEvent.USES_CERTIFICATE);
        } else if (!use.ofJdk() && drawsRandom(owner, name, descriptor)) {
            mv.visitLdcInsn(className); // class name
            call("drawsRandom", "(Ljava/lang/String;)V"); // (empty)
        } else if (!use.ofJdk() && !Libraries.isJarLoader(className)) {
            int event = calledByProgram(owner, name);
            if (event != NONE) {
                reportAlone(event);
            }
        }
    }

    private static boolean drawsRandom(String owner, String name, String descriptor) {
        return switch (name) {
            case "<init>" ->
                descriptor.equals("()V")
                        && (owner.equals("java/util/Random") || owner.equals("java/util/SplittableRandom"));
            case "random" -> owner.equals("java/lang/Math") || owner.equals("java/lang/StrictMath");
            case "shuffle" -> owner.equals("java/util/Collections") && descriptor.equals("(Ljava/util/List;)V");
            case "create" -> owner.equals("java/util/random/RandomGeneratorFactory") && descriptor.startsWith("()");
            case "current" -> owner.equals("java/util/concurrent/ThreadLocalRandom");
            case "getDefault", "of" -> owner.startsWith("java/util/random/") && !owner.endsWith("Factory");
            default -> false;
        };
    }

    private static int calledByProgram(String owner, String name) {
        return switch (name) {
            case "lastModifiedTime", "lastAccessTime", "creationTime", "setTimes" ->
                eventIf(owner.startsWith("java/nio/file/attribute/"), ContactEvent.READS_FILE_TIME);
            // libraries for certificates, SAML and JWT all use these names
            case "getNotBefore", "getNotAfter", "checkValidity", "isValidOn", "getNextUpdate" ->
                ContactEvent.USES_CERTIFICATE;
            case "createSSLEngine" -> eventIf(owner.equals("javax/net/ssl/SSLContext"), ContactEvent.USES_CERTIFICATE);
            case "getInstance" ->
                eventIf(
                        owner.equals("javax/crypto/Mac") || owner.equals("java/security/Signature"),
                        ContactEvent.USES_TOKEN);
            case "getTime", "getTimeLocal", "getLastModifiedTime", "getCreationTime", "getLastAccessTime" ->
                eventIf(
                        owner.equals("java/util/zip/ZipEntry") || owner.equals("java/util/jar/JarEntry"),
                        ContactEvent.READS_FILE_TIME);
            case "getStartTime" ->
                eventIf(owner.equals("java/lang/management/RuntimeMXBean"), ContactEvent.READS_START_TIME);
            case "startInstant" -> eventIf(owner.equals("java/lang/ProcessHandle$Info"), ContactEvent.READS_START_TIME);
            case "nativeLinker" -> eventIf(owner.equals("java/lang/foreign/Linker"), ContactEvent.LOADS_NATIVE_CODE);
            default -> NONE;
        };
    }

    private static int eventIf(boolean condition, int event) {
        return condition ? event : NONE;
    }

    /** Stack: ..., result -> ..., result. */
    private void after(String owner, String name, String descriptor) {
        if (owner.equals("sun/nio/ch/Net")
                && (name.equals("localPort") || name.equals("accept"))
                && descriptor.endsWith(")I")) {
            mv.visitInsn(Opcodes.DUP); // result, number
            mv.visitInsn(Opcodes.ACONST_NULL); // result, number, null
            mv.visitInsn(Opcodes.SWAP); // result, null, number
            report(name.equals("accept") ? ContactEvent.ACCEPTS : ContactEvent.OWNS_PORT); // result
        } else if (((owner.equals("java/nio/file/TempFileHelper") && name.equals("generatePath"))
                        || (owner.equals("java/io/File$TempDirectory") && name.equals("generateFile")))
                && descriptor.endsWith(";")) {
            mv.visitInsn(Opcodes.DUP); // file, file
            mv.visitInsn(Opcodes.ICONST_0); // file, file, 0
            report(ContactEvent.NAMES_TEMPORARY_FILE); // file
        } else if (name.equals("nextLong")
                && descriptor.equals("()J")
                && (className.equals("java/nio/file/TempFileHelper")
                        || className.equals("java/io/File$TempDirectory"))) {
            fixLength();
        }
    }

    /** Stack: random long -> positive one of 19 digits, with 62 random bits. All names of temporary files then cost the same. */
    private void fixLength() {
        changed = true;
        mv.visitInsn(Opcodes.ICONST_2); // number, 2
        mv.visitInsn(Opcodes.LUSHR); // number
        mv.visitLdcInsn(1L << 62); // number, bit
        mv.visitInsn(Opcodes.LOR); // number
    }

    /** Stack: unchanged. */
    private void reportAlone(int event) {
        mv.visitInsn(Opcodes.ACONST_NULL); // null
        mv.visitInsn(Opcodes.ICONST_0); // null, 0
        report(event); // (empty)
    }

    /** Stack: ..., subject, number -> ... */
    private void report(int event) {
        mv.visitIntInsn(Opcodes.BIPUSH, event); // subject, number, event
        call("report", "(Ljava/lang/Object;II)V"); // (empty)
    }

    private void call(String name, String descriptor) {
        changed = true;
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, CONTACTS, name, descriptor, false);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        mv.visitMaxs(changed ? maxStack + STACK : maxStack, maxLocals);
    }
}
