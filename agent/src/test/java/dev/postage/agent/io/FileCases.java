package dev.postage.agent.io;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/** The cases of {@link IoProgram} that use files. */
final class FileCases {
    /** The garbage collector would unmap them in the middle of another case. */
    private static final List<ByteBuffer> MAPPED = new ArrayList<>();

    private FileCases() {}

    static void addTo(Map<String, IoProgram.Case> cases) {
        cases.put("streams", (folder, threads) -> streams(folder.resolve("a").toFile()));
        cases.put(
                "random", (folder, threads) -> randomAccess(folder.resolve("a").toFile()));
        cases.put("console", (folder, threads) -> System.out.println("a line"));
        cases.put("file", (folder, threads) -> file(folder.toFile()));
        cases.put("channel", (folder, threads) -> channel(folder.resolve("a")));
        cases.put("mapped", (folder, threads) -> mapped(folder.resolve("a")));
        cases.put("transfer", (folder, threads) -> transfer(folder));
        cases.put("files", (folder, threads) -> files(folder));
        cases.put("copy", (folder, threads) -> copy(folder));
        cases.put("compound", (folder, threads) -> compound(folder));
        cases.put("async-file", FileCases::asynchronous);
    }

    static void streams(File file) throws IOException {
        try (FileOutputStream out = new FileOutputStream(file)) {
            out.write(255);
            out.write(new byte[0]);
            out.write(new byte[100], 10, 20);
            out.write(new byte[3_000_000]);
            out.getFD().sync();
        }
        try (FileInputStream in = new FileInputStream(file)) {
            var unused = in.read()
                    + in.read(new byte[50])
                    + in.available()
                    + in.skip(9)
                    + in.readAllBytes().length
                    + in.read();
        }
    }

    private static void randomAccess(File file) throws IOException {
        try (RandomAccessFile data = new RandomAccessFile(file, "rw")) {
            data.write(1);
            data.writeBytes("text");
            data.seek(data.length() - data.getFilePointer());
            data.readFully(new byte[data.read() + 3]);
            data.getFD().sync();
        }
        new RandomAccessFile(file, "r").close();
    }

    private static void file(File folder) throws IOException {
        File first = new File(folder, "a");
        File second = new File(folder, "b");
        var unused = List.of(
                first.exists(),
                first.setReadOnly(),
                first.createNewFile(),
                first.createNewFile(),
                first.canRead(),
                first.length(),
                first.lastModified(),
                first.setLastModified(0),
                first.setExecutable(true),
                first.renameTo(second),
                second.delete(),
                first.mkdir());
    }

    private static void channel(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
            channel.write(ByteBuffer.allocate(10));
            channel.write(ByteBuffer.allocateDirect(20), 10);
            channel.write(SocketCases.buffers(3, 4));
            channel.force(true);
            channel.force(false);
            channel.lock().release();
            channel.position(0).read(ByteBuffer.allocate(5));
            channel.read(SocketCases.buffers(2, 3));
            channel.read(ByteBuffer.allocate(100), 25);
            channel.read(ByteBuffer.allocate(1), channel.size());
            channel.truncate(1);
        }
    }

    private static void mapped(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
            MAPPED.add(channel.map(FileChannel.MapMode.READ_WRITE, 0, 4096).force());
        }
    }

    private static void transfer(Path folder) throws IOException {
        try (FileChannel from = FileChannel.open(Files.write(folder.resolve("a"), new byte[50_000]));
                FileChannel to = FileChannel.open(folder.resolve("b"), CREATE, WRITE)) {
            from.transferTo(0, 30_000, to);
            to.transferFrom(from, 30_000, 20_000);
        }
    }

    private static void files(Path folder) throws IOException {
        Path file = Files.writeString(Files.createDirectory(folder.resolve("a")).resolve("b"), "text");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        var unused = List.of(
                Files.readString(link),
                Files.readSymbolicLink(link),
                Files.size(file),
                Files.isReadable(file),
                Files.exists(folder.resolve("missing")),
                Files.isDirectory(folder),
                Files.isRegularFile(link, LinkOption.NOFOLLOW_LINKS));
        Files.delete(Files.move(file, folder.resolve("c")));
        Files.delete(folder.resolve("a"));
    }

    private static void copy(Path folder) throws IOException {
        Files.copy(Files.write(folder.resolve("a"), new byte[70_000]), folder.resolve("b"));
        Files.copy(Files.createFile(folder.resolve("empty")), folder.resolve("c"));
    }

    /** Operations that count once, though they take several system calls. */
    private static void compound(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder);
                RandomAccessFile data = new RandomAccessFile(folder.resolve("a").toFile(), "rw")) {
            data.setLength(10);
            var unused = List.of(entries.count(), folder.toFile().list(), folder.toRealPath());
        }
    }

    private static void asynchronous(Path folder, ThreadFactory threads) throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor(threads);
        try (var channel = AsynchronousFileChannel.open(folder.resolve("a"), Set.of(CREATE, READ, WRITE), pool)) {
            channel.write(ByteBuffer.allocate(40), 0).get();
            channel.read(ByteBuffer.allocate(100), 10).get();
            channel.force(true);
        } finally {
            pool.shutdown();
        }
    }
}
