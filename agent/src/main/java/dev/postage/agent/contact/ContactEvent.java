package dev.postage.agent.contact;

/**
 * The things a program does that may involve the outside world. Each constant says what is reported with it.
 *
 * <p>These are numbers rather than an enum because instrumented code passes them, and because a switch over an enum would load
 * a class of the JDK before the program does.
 */
public final class ContactEvent {
    /** Reads the current date. */
    public static final int READS_DATE = 0;

    /** Uses a random generator that it did not seed. Subject: the name of the calling class. */
    public static final int DRAWS_RANDOM = 1;

    /** Learns the port of one of its own sockets. Number: the port. */
    public static final int OWNS_PORT = 2;

    /** Binds a socket. Number: the port, or 0 to let the system choose. */
    public static final int BINDS = 3;

    /** Connects a socket. Subject: the remote {@code InetAddress}. Number: the remote port. */
    public static final int CONNECTS = 4;

    /** Has tried to accept a connection. Number: positive if there was one. */
    public static final int ACCEPTS = 5;

    /** Uses a datagram socket or a Unix domain socket. */
    public static final int USES_SOCKET = 6;

    /** Starts a process. */
    public static final int STARTS_PROCESS = 7;

    /** Loads a native library. Subject: the calling class, or null if that is known to be the program's. */
    public static final int LOADS_NATIVE_CODE = 8;

    /** Asks a class loader for a resource in a directory. Subject: the resource name. */
    public static final int FINDS_RESOURCE = 9;

    /** Has picked a name for a temporary file or directory. Subject: the file. */
    public static final int NAMES_TEMPORARY_FILE = 10;

    /** Opens a file or lists a directory. Subject: the file. Number: not 0 if it is opened for writing. */
    public static final int OPENS_FILE = 11;

    /** Creates, renames or deletes a file, or sets its times. Subject: the file. */
    public static final int CHANGES_FILE = 12;

    /** Reads a file's times. Subject: the file, or null if it is not known. */
    public static final int READS_FILE_TIME = 13;

    /** Checks or reads the validity period of a certificate, or uses TLS. */
    public static final int USES_CERTIFICATE = 14;

    /** Signs or verifies something that may be a token with an expiry date. */
    public static final int USES_TOKEN = 15;

    /** Asks when a process started. */
    public static final int READS_START_TIME = 16;

    /** Looks up a method by reflection. Subject: the method or its name. */
    public static final int LOOKS_UP_METHOD = 17;

    /** Checks whether a file exists. Subject: the file. */
    public static final int CHECKS_FILE = 18;

    /** Decodes Base64. Subject: the encoded bytes. */
    public static final int DECODES_BASE64 = 19;

    private ContactEvent() {}
}
