package dev.postage.report.code.classpath;

import dev.postage.agent.library.InlinedLines;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.files.SourceText;
import dev.postage.report.runs.SourceVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Decides whether a class was compiled from the source file that has its name. Class files have no checksum of their
 * source, so the file must be no newer than the class, and fit its line numbers. Not thread-safe.
 */
public final class SourceMatcher {
    /** The JDK methods that Java compilers call although the source does not name them. */
    private static final Pattern IMPLICIT = Pattern.compile("<init>|valueOf|\\w+Value|iterator|hasNext|next|append"
            + "|toString|hashCode|equals|ordinal|values|clone|close|addSuppressed|requireNonNull|getClass"
            + "|desiredAssertionStatus");

    private static final Pattern NO_CODE = Pattern.compile("\\s*(//.*|/\\*\\*|\\*/|import .*)?");

    private final Instant start = Instant.now();
    private final ClassPath classPath;
    private final ClassFiles classes;
    private final SourceFiles sources;
    private final Project project;
    private final Map<String, SourceVersion> versions = new HashMap<>();

    /**
     * Create it before the program runs, so that it rejects files that are edited meanwhile.
     *
     * @param javaRelease the feature release of the measured JVM
     */
    public SourceMatcher(ClassPath classPath, int javaRelease) {
        this.classPath = classPath;
        classes = new ClassFiles(classPath, javaRelease);
        sources = new SourceFiles(classPath.directory(), Map.of());
        project = new Project(List.of(classPath.directory().toAbsolutePath()));
    }

    /** The source of a class, given its binary name and the file name that it records. */
    public SourceVersion of(String className, String fileName) {
        return versions.computeIfAbsent(className + " " + fileName, _ -> {
            try {
                return match(className, fileName);
            } catch (IOException _) {
                return SourceVersion.unknown(fileName + " or its class file could not be read.");
            }
        });
    }

    /** A class's source file, if that has been written since the class was compiled. */
    public Optional<Path> newerSource(String className) {
        Optional<byte[]> compiled = classes.find(className);
        Optional<String> name = compiled.flatMap(ClassFile::of).map(type -> type.parse().sourceFile);
        Optional<Path> file = name.flatMap(found -> sources.file(className, found, classes.releaseOf(className)));
        try {
            boolean newer = file.isPresent()
                    && Files.getLastModifiedTime(file.get())
                            .toInstant()
                            .isAfter(compiledAt(className, compiled.orElseThrow()));
            return newer ? file : Optional.empty();
        } catch (IOException _) {
            // a build is replacing the file
            return Optional.empty();
        }
    }

    /** Whether each call of a class is on a line of this file that could make it. */
    public boolean fitsLines(String className, Path file) {
        Optional<ClassFile> compiled = classes.read(className);
        Optional<SourceText> text = sources.read(file);
        return compiled.isPresent() && text.isPresent() && fits(compiled.get().parse(), Folders.name(file), text.get());
    }

    private SourceVersion match(String className, String fileName) throws IOException {
        Optional<Path> file = sources.file(className, fileName, classes.releaseOf(className));
        Optional<SourceText> text = file.flatMap(sources::read);
        if (text.isEmpty()) {
            return SourceVersion.unknown(
                    fileName + " was not found, or is in several modules. Measure in the folder of its module.");
        }
        Instant edited = Files.getLastModifiedTime(file.get()).toInstant();
        Optional<byte[]> compiled = classes.find(className);
        if (compiled.isEmpty() && !isLaunched(file.get())) {
            return SourceVersion.unknown(
                    fileName + " could not be compared with its class, which is not on the class path.");
        }
        if (edited.isAfter(start) || (compiled.isPresent() && edited.isAfter(compiledAt(className, compiled.get())))) {
            return SourceVersion.unknown(
                    fileName + " is newer than the class that was measured. Rebuild, and measure again.");
        }
        Optional<ClassNode> type = compiled.flatMap(ClassFile::of).map(ClassFile::parse);
        if (type.isPresent() && !fits(type.get(), fileName, text.get())) {
            return SourceVersion.unknown(
                    fileName + " does not match the class that was measured. Rebuild, and measure again.");
        }
        return SourceVersion.of(text.get().digest());
    }

    /** Whether a source file is launched directly, as in {@code java App.java}. */
    private boolean isLaunched(Path file) {
        Optional<Path> main = classPath.java().mainClass().map(classPath.directory()::resolve);
        return main.isPresent() && main.get().toAbsolutePath().normalize().equals(file);
    }

    /** Jars are packed and copied later, so the compiler's own output is the better witness. */
    private Instant compiledAt(String className, byte[] measured) throws IOException {
        for (Path output : project.classFiles(className)) {
            if (Arrays.equals(Files.readAllBytes(output), measured)) {
                return Files.getLastModifiedTime(output).toInstant();
            }
        }
        return classes.written(className);
    }

    /** Catches edits whose time was lost in copying: every call must be on a line that could make it. */
    private static boolean fits(ClassNode type, String fileName, SourceText text) {
        InlinedLines inlined = new InlinedLines(
                String.valueOf(type.name),
                type.sourceFile == null ? fileName : type.sourceFile,
                String.valueOf(type.sourceDebug));
        IntUnaryOperator lines = number -> inlined.sourceFile(number).equals(fileName) ? inlined.sourceLine(number) : 0;
        return type.methods.stream().allMatch(method -> fits(method, lines, text));
    }

    /**
     * @param lines maps the line numbers of the class file to those of the text, or to 0 if they are in another file
     */
    private static boolean fits(MethodNode method, IntUnaryOperator lines, SourceText text) {
        int line = 0;
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof LineNumberNode number) {
                line = lines.applyAsInt(number.line);
            }
            // generated code is often put on line 1
            if (each instanceof MethodInsnNode call
                    && line > 1
                    && !method.name.startsWith("$")
                    && !fits(call, text, line)) {
                return false;
            }
        }
        return true;
    }

    private static boolean fits(MethodInsnNode call, SourceText text, int line) {
        String code = text.line(line);
        if (!text.path().endsWith(".java")) {
            // Kotlin numbers inlined code beyond the end of the file, and renames many calls
            return line > text.lines().size() || !NO_CODE.matcher(code).matches();
        }
        // Lombok puts its code on the line of its annotation
        boolean named = call.owner.startsWith("java/")
                && !IMPLICIT.matcher(call.name).matches()
                && !code.strip().startsWith("@");
        return !NO_CODE.matcher(code).matches() && (!named || code.contains(call.name));
    }
}
