package dev.postage.agent.contact;

import java.lang.reflect.Method;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which {@linkplain ContactEvent events} are contacts with the outside world, and logs them. Thread-safe. */
public final class ContactTracker {
    /** The date of a JVM, as far as contacts affect it. */
    public interface Calendar {
        /** Gives the program the real date from now on; false if that is too late, because it has seen the fixed one. */
        boolean useRealDate();

        /** Handles a contact that came too late. Does not return if the JVM can be started again. */
        void abandonFixedDate();
    }

    private static final int PORTS = 1 << 16;

    /** The contacts through which a program can change what another one finds. */
    public static final List<String> OUTGOING = List.of("connect", "listen", "process", "write", "native");

    private final ContactLog log;
    private final boolean isolated;
    private final Calendar calendar;
    private final ClassLoader platformLoader = ClassLoader.getPlatformClassLoader();
    private final ProgramFiles files = new ProgramFiles();
    private final boolean[] ownPorts = new boolean[PORTS];
    private final Set<String> reasons = new HashSet<>();

    /** Connections that the program has made to itself and not accepted yet. */
    private long ownConnections;

    /** Whether an event is being handled, which may itself open files by loading classes. */
    private boolean busy;

    /** @param isolated whether an {@link #OUTGOING} contact halts the JVM, whatever its date */
    public ContactTracker(ContactLog log, Calendar calendar, boolean isolated) {
        this.isolated = isolated;
        this.log = log;
        this.calendar = calendar;
    }

    /**
     * Handles one event. Other threads that report one wait meanwhile, so none of them gets ahead of a halt.
     *
     * @param event an {@link ContactEvent}, which says what the other two parameters mean
     * @throws java.io.UncheckedIOException if the log cannot be written
     */
    public synchronized void report(int event, Object subject, int number) {
        if (!busy) {
            busy = true;
            try {
                handle(event, subject, number);
            } finally {
                busy = false;
            }
        }
    }

    private void handle(int event, Object subject, int number) {
        switch (event) {
            case ContactEvent.READS_DATE -> log.add("date", "");
            case ContactEvent.DRAWS_RANDOM -> log.add("random", (String) subject);
            case ContactEvent.OWNS_PORT -> ownPorts[number] = true;
            // Others may know a fixed port. Waiting for their connection would break it when the JVM is halted.
            case ContactEvent.BINDS -> contactIf(number > 0 && !ownPorts[number], "listen");
            case ContactEvent.CONNECTS -> connects(subject, number);
            case ContactEvent.ACCEPTS -> contactIf(number > 0 && ownConnections-- <= 0, "listen");
            case ContactEvent.USES_SOCKET -> contact("connect", "");
            case ContactEvent.STARTS_PROCESS -> contact("process", "");
            case ContactEvent.LOADS_NATIVE_CODE -> contactIf(!isOfJdk(subject), "native");
            case ContactEvent.USES_CERTIFICATE -> contact("certificate", "");
            case ContactEvent.USES_TOKEN -> contact("token", "");
            case ContactEvent.DECODES_BASE64 ->
                contactIf(subject instanceof byte[] text && isEncodedJson(text), "token");
            case ContactEvent.READS_START_TIME -> contact("start-time", "");
            case ContactEvent.LOOKS_UP_METHOD -> looksUp(subject instanceof Method method ? method.getName() : subject);
            case ContactEvent.FINDS_RESOURCE,
                    ContactEvent.NAMES_TEMPORARY_FILE,
                    ContactEvent.CHECKS_FILE,
                    ContactEvent.OPENS_FILE,
                    ContactEvent.CHANGES_FILE,
                    ContactEvent.READS_FILE_TIME -> {
                Optional<String> path = files.name(subject);
                if (path.isPresent()) {
                    handleFile(event, path.get(), number);
                } else {
                    contactIf(event == ContactEvent.READS_FILE_TIME && subject == null, "file-time");
                }
            }
            default -> throw new IllegalArgumentException("unknown event " + event);
        }
    }

    private void handleFile(int event, String path, int number) {
        if (event == ContactEvent.FINDS_RESOURCE) {
            files.addResource(path);
        } else if (event == ContactEvent.NAMES_TEMPORARY_FILE) {
            files.addTemporary(path);
        } else if (event == ContactEvent.READS_FILE_TIME) {
            contactIf(!files.isPartOfProgram(path) || files.isForeignJar(path), "file-time");
        } else if (files.isPrivate(path)) {
            return;
        } else if (event == ContactEvent.CHANGES_FILE || number != 0) {
            contact("write", path);
        } else if (path.contains("2026-10-20") || path.contains("20261020") || path.contains("2026/10/20")) {
            // it is looking for today's file under the fixed date's name
            contact("file-name", "");
        } else if (event == ContactEvent.OPENS_FILE && !files.isPartOfProgram(path)) {
            // reading changes nothing outside, so Postage can look for dates in the file after the run
            log.addRead(path);
        }
    }

    private void connects(Object address, int port) {
        if (port > 0
                && ownPorts[port]
                && address instanceof InetAddress host
                && (host.isLoopbackAddress() || host.isAnyLocalAddress())) {
            ownConnections++;
        } else {
            contact("connect", "");
        }
    }

    /**
     * Handles a reflective look-up of {@code currentTimeMillis}. A reflective call is not instrumented and returns the
     * real date, so every other call has to return it as well.
     */
    private void looksUp(Object name) {
        if ("currentTimeMillis".equals(name)) {
            if (!reasons.contains("reflection")) {
                log.add("date", "");
            }
            contact("reflection", "");
        }
    }

    /** Whether a text starts as each part of a JSON Web Token does: with a brace and a quote, in Base64. */
    private static boolean isEncodedJson(byte[] text) {
        return text.length > 2 && text[0] == 'e' && text[1] == 'y' && text[2] == 'J';
    }

    private boolean isOfJdk(Object caller) {
        return caller instanceof Class<?> type
                && (type.getClassLoader() == null || type.getClassLoader() == platformLoader);
    }

    private void contactIf(boolean condition, String reason) {
        if (condition) {
            contact(reason, "");
        }
    }

    private void contact(String reason, String detail) {
        if (!reasons.add(reason)) {
            return;
        }
        boolean inTime = calendar.useRealDate();
        log.add(reason, detail);
        if (!inTime || (isolated && OUTGOING.contains(reason))) {
            files.logTemporary(log);
            log.add("halt", "");
            calendar.abandonFixedDate();
        }
    }
}
