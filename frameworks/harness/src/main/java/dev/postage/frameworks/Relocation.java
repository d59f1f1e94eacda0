package dev.postage.frameworks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.commons.ClassRemapper;
import net.bytebuddy.jar.asm.commons.Remapper;

/** Moves a package as a shading plugin does: in the names of files, in classes and their strings, and in the lists of services. */
final class Relocation extends Remapper {

    private final String from;
    private final String to;

    /** Both packages are written with dots. */
    Relocation(String from, String to) {
        super(Opcodes.ASM9);
        this.from = from;
        this.to = to;
    }

    /** Writes the relocated contents of a jar or folder to a new jar. */
    void copy(Path source, Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar));
                FileSystem archive = Files.isDirectory(source) ? null : FileSystems.newFileSystem(source)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            copyAll(archive == null ? source : archive.getPath("/"), out);
        }
    }

    private void copyAll(Path root, ZipOutputStream out) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(file).toString().replace('\\', '/');
                out.putNextEntry(new ZipEntry(map(name)));
                out.write(contents(name, Files.readAllBytes(file)));
            }
        }
    }

    private byte[] contents(String name, byte[] original) {
        if (name.endsWith(".class")) {
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(original).accept(new ClassRemapper(writer, this), 0);
            return writer.toByteArray();
        }
        return name.startsWith("META-INF/services/")
                ? map(new String(original, UTF_8)).getBytes(UTF_8)
                : original;
    }

    @Override
    public String map(String name) {
        return name.replace(from, to).replace(from.replace('.', '/'), to.replace('.', '/'));
    }

    @Override
    public Object mapValue(Object value) {
        return value instanceof String text ? map(text) : super.mapValue(value);
    }
}
