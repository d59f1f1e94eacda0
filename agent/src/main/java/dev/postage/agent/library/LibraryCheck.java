package dev.postage.agent.library;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Notices when a program loads a version of a library that lacks a method the agent relies on. Without this check, the
 * agent's support for that library would stop working silently. Thread-safe.
 */
public final class LibraryCheck {
    /** The access flags, name and descriptor that a field or method starts with, in bytes. */
    private static final int MEMBER_HEADER = 6;

    /** An array, because it is read for every class and the JDK's lists are instrumented. */
    private ExpectedMethod[] expected;

    private final List<String> warnings = new ArrayList<>();

    /** @param fixesSeeds whether this JVM replaces {@linkplain ClockSeed clock seeds}, and so relies on their methods */
    public LibraryCheck(boolean fixesSeeds) {
        List<Requirement> all = new ArrayList<>();
        for (Library library : Libraries.ALL) {
            for (RequiredMethod method : library.requiredMethods()) {
                all.add(new Requirement(library.name(), method));
            }
            for (ClockSeed seed : fixesSeeds ? library.clockSeeds() : List.<ClockSeed>of()) {
                all.add(new Requirement(library.name(), seed.asRequirement()));
            }
        }
        expected = all.toArray(new ExpectedMethod[0]);
    }

    /** Adds a method that the agent relies on; to be called before any class is inspected. */
    public void expect(ExpectedMethod method) {
        expected = Arrays.copyOf(expected, expected.length + 1);
        expected[expected.length - 1] = method;
    }

    /**
     * Checks a class that is being loaded.
     *
     * @param className its internal name
     * @param classFile must be a class file that ASM can read
     */
    public void inspect(String className, byte[] classFile) {
        for (ExpectedMethod method : expected) {
            if (method.isExpectedIn(className)) {
                method.inspected(className, declares(new ClassReader(classFile), method), this);
            }
        }
    }

    /**
     * Warns that a class lacks a method.
     *
     * @param consequence what goes wrong without it, as a clause that follows "so"
     */
    public void missing(String library, String className, String method, String consequence) {
        warn("Postage does not support this version of " + library + ": " + className.replace('/', '.')
                + " has no method " + method + ", so " + consequence + ".");
    }

    /** Adds a sentence to the warnings, unless it is there already. */
    public synchronized void warn(String warning) {
        if (!warnings.contains(warning)) {
            warnings.add(warning);
        }
    }

    /** Returns one sentence for each method that was found missing so far. */
    public synchronized List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Walks the class file by hand. A visitor would box the values of constant fields, and so initialise JDK classes that
     * the program should pay for.
     */
    private static boolean declares(ClassReader reader, ExpectedMethod method) {
        int interfaces = reader.header + 6;
        int offset = interfaces + 2 + 2 * reader.readUnsignedShort(interfaces);
        int fields = reader.readUnsignedShort(offset);
        for (offset += 2; fields > 0; fields--) {
            offset = endOfMember(reader, offset);
        }
        char[] buffer = new char[reader.getMaxStringLength()];
        int methods = reader.readUnsignedShort(offset);
        for (offset += 2; methods > 0; methods--) {
            String name = reader.readUTF8(offset + 2, buffer);
            if (method.matches(reader.readUnsignedShort(offset), name, reader.readUTF8(offset + 4, buffer))) {
                return true;
            }
            offset = endOfMember(reader, offset);
        }
        return false;
    }

    private static int endOfMember(ClassReader reader, int start) {
        int offset = start + MEMBER_HEADER + 2;
        for (int attributes = reader.readUnsignedShort(start + MEMBER_HEADER); attributes > 0; attributes--) {
            // name, length, content
            offset += 2 + 4 + reader.readInt(offset + 2);
        }
        return offset;
    }

    private record Requirement(String library, RequiredMethod method) implements ExpectedMethod {
        @Override
        public boolean isExpectedIn(String className) {
            return method.owner().matches(className);
        }

        @Override
        public boolean matches(int access, String name, String descriptor) {
            return name.equals(method.name());
        }

        @Override
        public void inspected(String className, boolean found, LibraryCheck check) {
            if (!found) {
                check.missing(library, className, method.name(), method.consequence());
            }
        }
    }
}
