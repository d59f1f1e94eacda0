package dev.postage.report.check;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.console.Session;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.launch.process.ToolProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Compiles sources into a temporary folder with the JDK that the program is measured on, to see whether they give the
 * code that was measured.
 *
 * @param measured the classes on the class path
 */
record Recompiler(Session session, ClassPath classPath, ClassFiles measured) {
    /** The version of a class file, less this, is the Java release that it was compiled for. */
    private static final int VERSION_OFFSET = 44;

    /**
     * Whether each class would have the same code as it has now.
     *
     * @param sources by the name of their top-level class
     * @return by that name. It lacks the classes that javac could not compile
     */
    Map<String, Boolean> compare(Map<String, Path> sources) throws LaunchException, InterruptedException {
        Map<String, Path> java = new TreeMap<>(sources);
        java.values().removeIf(file -> !file.toString().endsWith(".java"));
        if (java.isEmpty()) {
            return Map.of();
        }
        Path output = TempFolder.make(session.cleanup());
        if (!compile(java, output)) {
            return Map.of();
        }
        Map<String, Boolean> same = new HashMap<>();
        java.keySet().forEach(name -> same.put(name, true));
        ClassFiles fresh = new ClassFiles(List.of(output));
        for (String name : fresh.names()) {
            if (!codeOf(fresh, name).equals(codeOf(measured, name))) {
                same.replace(CompiledClass.topLevel(name), false);
            }
        }
        return Map.copyOf(same);
    }

    private boolean compile(Map<String, Path> sources, Path output) throws InterruptedException {
        List<ClassNode> classes = sources.keySet().stream()
                .flatMap(name -> measured.read(name).stream())
                .map(ClassFile::parse)
                .toList();
        List<String> command = new ArrayList<>(
                List.of(session.javaHome().resolve("bin").resolve("javac").toString(), "-d", output.toString()));
        command.addAll(List.of(
                "-encoding", "UTF-8", "-proc:full", "-implicit:none", "-sourcepath", sourcePath(sources, output)));
        command.addAll(optionsOf(classes));
        sources.values().stream().distinct().forEach(file -> command.add(file.toString()));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(output.toFile()).redirectErrorStream(true);
        // a long class path does not fit on a command line
        List<String> locations =
                classPath.locations().stream().map(Path::toString).toList();
        builder.environment().put("CLASSPATH", String.join(File.pathSeparator, locations));
        try (ToolProcess javac = new ToolProcess(builder.start())) {
            javac.await();
            return javac.exitCode() == 0;
        } catch (IOException _) {
            // a runtime without a compiler
            return false;
        }
    }

    /**
     * The root folders of the sources, where javac finds those that were never compiled. A module's root is left out,
     * because javac would then ignore the class path.
     *
     * @param empty a folder without sources, since an empty path would mean the class path
     */
    private static String sourcePath(Map<String, Path> sources, Path empty) {
        Set<String> roots = new LinkedHashSet<>(List.of(empty.toString()));
        sources.forEach((className, file) -> {
            Path root = file;
            for (int depth = className.split("\\.", -1).length; depth > 0 && root.getParent() != null; depth--) {
                root = root.getParent();
            }
            if (!Files.exists(root.resolve("module-info.java"))) {
                roots.add(root.toString());
            }
        });
        return String.join(File.pathSeparator, roots);
    }

    /** The options that affect the bytecode. With local variables, javac keeps the constant ones too. */
    private static List<String> optionsOf(List<ClassNode> classes) {
        int version = 0;
        boolean hasVariables = false;
        for (ClassNode type : classes) {
            version = Math.max(version, type.version & 0xFFFF);
            for (MethodNode method : type.methods) {
                hasVariables |= method.localVariables != null && !method.localVariables.isEmpty();
            }
        }
        return List.of(
                "--release", Integer.toString(version - VERSION_OFFSET), hasVariables ? "-g" : "-g:lines,source");
    }

    /** The digest of each method, without line numbers, and the value of each constant; empty if there is no class. */
    private static Map<String, Object> codeOf(ClassFiles classes, String name) {
        Map<String, Object> digests = new HashMap<>();
        Optional<CompiledClass> type =
                classes.find(name).flatMap(bytes -> CompiledClass.of(bytes, /* ofTests= */ false));
        if (type.isPresent()) {
            type.get().methods().forEach(method -> digests.put(method.key().toString(), method.digest()));
            type.get().parse().fields.forEach(field -> digests.put(field.name, field.value));
        }
        return digests;
    }
}
