package dev.postage.report.measure.junit;

import dev.postage.report.cost.code.classes.ProjectDigester;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;

/**
 * A class that the project has compiled.
 *
 * @param name its binary name
 * @param supertypes the binary names of the direct ones
 */
record ProjectClass(String name, String digest, List<String> supertypes, Mentions mentions) {
    private static final int UTF8 = 1;
    private static final int STRING = 8;

    /** Empty if the file is not a readable class. */
    static Optional<ProjectClass> read(byte[] classFile) {
        try {
            ClassReader reader = new ClassReader(classFile);
            List<String> supertypes = Stream.concat(
                            Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                    .map(name -> name.replace('/', '.'))
                    .toList();
            return Optional.of(new ProjectClass(
                    reader.getClassName().replace('/', '.'),
                    ProjectDigester.digestOf(classFile),
                    supertypes,
                    constants(reader, classFile)));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Mentions constants(ClassReader reader, byte[] classFile) {
        Mentions mentions = new Mentions();
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int item = 1; item < reader.getItemCount(); item++) {
            // the second slot of a long or double has no offset
            int start = reader.getItem(item);
            int tag = start == 0 ? 0 : reader.readByte(start - 1);
            if (tag == UTF8) {
                mentions.add(new String(classFile, start + 2, reader.readUnsignedShort(start), StandardCharsets.UTF_8));
            } else if (tag == STRING) {
                mentions.settings.add(reader.readUTF8(start, buffer));
            }
        }
        return mentions;
    }

    /** Whether it declares tests or benchmarks, so that only JUnit or JMH looks for it. */
    boolean isTest() {
        return Stream.of(
                        "dev.postage.junit.MessageCost",
                        "org.junit.jupiter.api.Test",
                        "org.junit.jupiter.params.ParameterizedTest",
                        "org.junit.Test",
                        "org.openjdk.jmh.annotations.Benchmark")
                .anyMatch(mentions.words::contains);
    }

    /** Whether the JDK or a framework may find it by its annotations or by a convention, although no class names it. */
    boolean isDiscoverable() {
        return mentions.words.contains("RuntimeVisibleAnnotations")
                || name.equals("module-info")
                || supertypes.stream().anyMatch(type -> type.endsWith("ResourceBundle"));
    }

    /** Whether it may load any class, by a name that it computes. */
    boolean loadsClassesByName() {
        return (mentions.words.contains("forName") && mentions.words.contains("java.lang.Class"))
                || mentions.words.contains("loadClass")
                || mentions.words.contains("findClass");
    }
}
