package dev.postage.agent.probe.io;

import static dev.postage.agent.probe.io.Endpoint.FILE;
import static dev.postage.agent.probe.io.Endpoint.SOCKET;
import static dev.postage.agent.probe.io.Transfer.read;
import static dev.postage.agent.probe.io.Transfer.write;

import dev.postage.agent.boot.PostageSocketTable;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.library.LiteralMap;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;

/** The calls through which the JDK, from release 17 on, does I/O on Linux and macOS. Immutable. */
final class JdkCalls {
    private static final String DESCRIPTOR = "java/io/FileDescriptor";
    private static final String RANDOM_ACCESS = "java/io/RandomAccessFile";
    private static final String DISPATCHER = "sun/nio/fs/UnixNativeDispatcher";
    private static final int CONSTANT_CLASS = 7;

    /** Native methods that only their own class calls, by that class. */
    private final LiteralMap<NativeTable> byCaller = new LiteralMap<>();

    /** Methods that other classes call and that are native on JDK 17, by their class. Later JDKs count at the same places. */
    private final LiteralMap<NativeTable> byCallee = new LiteralMap<>();

    /** What {@code Files.copy} calls. */
    private final NativeTable copying = new NativeTable()
            .with(new Transfer(FILE, FILE, Amount.COPIED_FILE), "transfer directCopy")
            .with(new Transfer(FILE, FILE, Amount.BUFFERED_FILE), "bufferedCopy");

    JdkCalls() {
        addStreams();
        addFile();
        addFileChannels();
        addFiles();
        addSockets();
        if (JdkRelease.running() >= 27) {
            openForWritingWithoutStat();
        }
    }

    /** The system refuses to open a directory for writing, so newer JDKs do not check for one. */
    private void openForWritingWithoutStat() {
        byCaller.get("java/io/FileOutputStream").with(Operation.OPEN, "open");
        byCaller.get(RANDOM_ACCESS).with(new Operation.OpenByMode(), "open");
        byCallee.get("java/io/FileSystem").with(Operation.OPEN.then(Operation.CLOSE), "createFileExclusively");
    }

    /** The effects of the native methods that a class calls; empty if it has none that do I/O. */
    Optional<NativeTable> nativesOf(String className) {
        return Optional.ofNullable(byCaller.get(className));
    }

    /** Whether {@link #effectOfCall} may find anything in a class. */
    boolean mayBeCalledBy(ProbedClass type) {
        String name = type.name();
        return name.startsWith("sun/nio/")
                || name.startsWith("java/io/")
                || name.startsWith("java/net/")
                || namesPublicNatives(type.reader());
    }

    /** The effect of a call that counts whether or not its target is native; otherwise {@link Effect#NONE}. */
    Effect effectOfCall(String caller, MetricCode method, Call call) {
        if (caller.startsWith("sun/nio/fs/Unix")
                && method.name().equals("copyFile")
                && call.owner().equals(caller)) {
            return copying.effectOf(call);
        }
        NativeTable table = byCallee.get(call.owner());
        // within its own class, a wrapper calls the native method with the 0
        boolean wrapped = call.owner().equals(caller) && (call.name().endsWith("0") || caller.equals(DISPATCHER));
        return table == null || wrapped ? Effect.NONE : table.effectOf(call);
    }

    /** Looks at the constant pool, which is much faster than looking at each call of each class. */
    private static boolean namesPublicNatives(ClassReader classFile) {
        for (int i = 1; i < classFile.getItemCount(); i++) {
            int offset = classFile.getItem(i);
            if (offset > 0 && classFile.readByte(offset - 1) == CONSTANT_CLASS) {
                int name = classFile.getItem(classFile.readUnsignedShort(offset));
                if (holds(classFile, name, DESCRIPTOR) || holds(classFile, name, RANDOM_ACCESS)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean holds(ClassReader classFile, int utf8, String ascii) {
        int length = classFile.readUnsignedShort(utf8);
        boolean same = length == ascii.length();
        for (int i = 0; same && i < length; i++) {
            same = classFile.readByte(utf8 + 2 + i) == ascii.charAt(i);
        }
        return same;
    }

    private void addStreams() {
        NativeTable streams = new NativeTable(FILE)
                .with(read(FILE, Amount.BYTE_OR_END), "read")
                .with(read(FILE, Amount.RESULT), "readBytes")
                .with(write(FILE, Amount.ONE_BYTE), "write")
                .with(write(FILE, Amount.LENGTH), "writeBytes")
                // opening checks that the file is not a directory
                .with(Operation.OPEN.then(Operation.STAT), "open")
                .with(Operation.CLOSE, "close cleanupClose")
                .with(Operation.SEEK, "seek position")
                .with(Operation.SEEK.then(Operation.SEEK), "skip")
                .with(Operation.STAT, "isRegularFile")
                .with(Operation.STAT.then(Operation.SEEK), "available")
                .with(Effect.NONE, "initIDs getHandle getAppend");
        byCaller.put("java/io/FileOutputStream", streams);
        byCaller.put("java/io/FileCleanable", streams);
        byCaller.put("java/io/FileInputStream", streams.copy().with(Operation.STAT, "length"));
        byCaller.put(RANDOM_ACCESS, streams.copy().with(Effect.NONE, "length setLength"));
        byCaller.put(DESCRIPTOR, streams.copy().with(Effect.NONE, "sync"));
        byCallee.put(DESCRIPTOR, new NativeTable().with(Operation.SYNC, "sync"));
        byCallee.put(
                RANDOM_ACCESS,
                new NativeTable()
                        .with(Operation.STAT, "length")
                        .with(Operation.TRUNCATE, "setLength")
                        .with(Operation.SEEK, "getFilePointer"));
    }

    /** {@code java.io.File}. */
    private void addFile() {
        byCaller.put(
                "java/io/UnixFileSystem",
                new NativeTable()
                        .with(Operation.STAT, "getBooleanAttributes getNameMax")
                        .with(Operation.REALPATH, "canonicalize")
                        .with(Operation.RENAME, "rename")
                        .with(Operation.DELETE, "delete"));
        byCallee.put(
                "java/io/FileSystem",
                new NativeTable()
                        .with(Operation.STAT, "checkAccess getLastModifiedTime getLength getSpace")
                        .with(Operation.OPEN.then(Operation.STAT, Operation.CLOSE), "createFileExclusively")
                        .with(Operation.MKDIR, "createDirectory")
                        .with(Operation.LIST, "list")
                        .with(Operation.STAT.then(Operation.SETATTR), "setLastModifiedTime setPermission setReadOnly"));
    }

    private void addFileChannels() {
        NativeTable channels = new NativeTable(FILE)
                .with(read(FILE, Amount.RESULT), "read readv pread")
                .with(write(FILE, Amount.RESULT), "write writev pwrite")
                .with(new Transfer(FILE, Endpoint.TRANSFER_TARGET, Amount.RESULT), "transferTo")
                .with(new Transfer(FILE, FILE, Amount.RESULT), "transferFrom")
                .with(Operation.SYNC, "force")
                .with(Operation.SEEK, "seek")
                .with(Operation.STAT, "size isOther")
                .with(Operation.STAT.then(Operation.SEEK), "available")
                .with(Operation.TRUNCATE, "truncate")
                .with(Operation.LOCK, "lock")
                .with(Operation.UNLOCK, "release")
                .with(Operation.MMAP, "map")
                .with(Operation.MUNMAP, "unmap")
                // a file's channel closes through its FileDescriptor
                .with(Effect.NONE, "close closeIntFD preClose dup setDirect init initIDs allocationGranularity")
                .with(Effect.NONE, "maxDirectTransferSize canTransferToFromOverlappedMap");
        byCaller.put("sun/nio/ch/FileDispatcherImpl", channels);
        byCaller.put("sun/nio/ch/UnixFileDispatcherImpl", channels);
        byCaller.put("sun/nio/ch/FileChannelImpl", channels);
        byCaller.put("sun/nio/ch/FileChannelImpl$Unmapper", channels);
        byCaller.put("sun/nio/ch/FileKey", new NativeTable().with(Operation.STAT, "init"));
        byCaller.put("java/nio/MappedMemoryUtils", new NativeTable().with(Operation.SYNC, "force"));
    }

    /** {@code java.nio.file.Files}. */
    private void addFiles() {
        // the wrapper of close is also called without an open file
        byCaller.put(DISPATCHER, new NativeTable().with(Operation.CLOSE, "close"));
        byCallee.put(
                DISPATCHER,
                new NativeTable()
                        .with(Operation.OPEN, "open openat")
                        .with(Operation.MKNOD, "mknod")
                        .with(Operation.STAT, "stat stat2 lstat fstat fstatat fstatat2 statvfs access exists")
                        .with(Operation.LIST, "opendir fdopendir")
                        .with(Operation.MKDIR, "mkdir")
                        .with(Operation.RENAME, "rename renameat")
                        .with(Operation.DELETE, "unlink unlinkat rmdir")
                        .with(Operation.LINK, "link symlink")
                        .with(Operation.READLINK, "readlink")
                        .with(Operation.REALPATH, "realpath")
                        .with(Operation.SETATTR, "chmod fchmod fchmodat chown lchown fchown")
                        .with(Operation.SETATTR, "utimes futimes lutimes futimens utimensat")
                        .with(Operation.XATTR, "fgetxattr fsetxattr fremovexattr flistxattr"));
    }

    private void addSockets() {
        NativeTable dispatchers = new NativeTable(SOCKET)
                .with(read(SOCKET, Amount.RESULT), "read readv")
                .with(write(SOCKET, Amount.RESULT), "write writev")
                .with(Effect.NONE, "close preClose dup");
        byCaller.put("sun/nio/ch/SocketDispatcher", dispatchers);
        byCaller.put("sun/nio/ch/DatagramDispatcher", dispatchers);
        byCaller.put(
                "sun/nio/ch/DatagramChannelImpl",
                new NativeTable()
                        .with(read(SOCKET, Amount.RESULT), "receive")
                        .with(write(SOCKET, Amount.DATAGRAM), "send"));
        addConnections();
        addOldSockets();
    }

    private void addConnections() {
        byCaller.put(
                "sun/nio/ch/Net",
                new NativeTable()
                        .with(SocketEvents.OPEN_INTERNET, "socket")
                        .with(SocketEvents.CONNECT, "connect")
                        .with(SocketEvents.SET_JDK_OPTION, "setIntOption"));
        byCallee.put(
                "sun/nio/ch/Net",
                new NativeTable().with(SocketEvents.ACCEPT, "accept").with(write(SOCKET, Amount.RESULT), "sendOOB"));
        byCaller.put(
                "sun/nio/ch/UnixDomainSockets",
                new NativeTable()
                        .with(SocketEvents.open(PostageSocketTable.UNIX), "socket")
                        .with(SocketEvents.CONNECT, "connect")
                        .with(SocketEvents.ACCEPT, "accept"));
        byCaller.put(
                "jdk/net/LinuxSocketOptions", new NativeTable().with(SocketEvents.set("TCP_QUICKACK"), "setQuickAck"));
    }

    /** What JDK 17 uses with {@code -Djdk.net.usePlainSocketImpl}. */
    private void addOldSockets() {
        byCaller.put("java/net/SocketInputStream", new NativeTable().with(read(SOCKET, Amount.RESULT), "socketRead"));
        byCaller.put(
                "java/net/SocketOutputStream",
                new NativeTable().with(write(SOCKET, Amount.BUFFERED_LENGTH), "socketWrite"));
        byCallee.put(
                "java/net/AbstractPlainSocketImpl",
                new NativeTable()
                        .with(SocketEvents.OPEN_UNKNOWN, "socketCreate")
                        .with(Operation.CONNECT, "socketConnect")
                        .with(write(SOCKET, Amount.ONE_BYTE), "socketSendUrgentData"));
    }
}
