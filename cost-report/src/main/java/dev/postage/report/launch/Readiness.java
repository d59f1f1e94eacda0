package dev.postage.report.launch;

import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks whether a service has started. Its messages never quote a URL, which may hold a secret. */
sealed interface Readiness {

    /** How long a probe waits for a connection or an answer. */
    int PROBE_MS = 5_000;

    /**
     * Reads a URL, {@code PORT}, {@code HOST:PORT}, or else a text to wait for.
     *
     * @throws LaunchException if a URL or port is invalid
     */
    static Readiness parse(String text) throws LaunchException {
        if (text.matches("(?is)https?://.*")) {
            return Url.parse(text);
        }
        Matcher address =
                Pattern.compile("(?:([\\w.-]+|\\[[\\w:]+]):)?(\\d{1,9})").matcher(text);
        return address.matches()
                ? Port.of(Objects.requireNonNullElse(address.group(1), "localhost"), Integer.parseInt(address.group(2)))
                : new Output(text);
    }

    /** Why the service is not ready, as a clause; empty once it is. */
    Optional<String> obstacle();

    /**
     * Checks, before the service starts, that no other process would be taken for it and get its load.
     *
     * @throws LaunchException if its port is in use
     */
    default void requireVacant() throws LaunchException {}

    /** The stream that the service must print to. It passes everything on to the copy. */
    default PrintStream watching(PrintStream copy) {
        return copy;
    }

    /** A port accepts connections. */
    record Port(String host, int number) implements Readiness {

        static Port of(String host, int number) throws LaunchException {
            if (number < 1 || number > 0xFFFF) {
                throw new LaunchException("cannot wait for port " + number + ": use a number from 1 to 65535");
            }
            return new Port(host, number);
        }

        @Override
        public Optional<String> obstacle() {
            try {
                return Stream.of(InetAddress.getAllByName(host)).anyMatch(this::accepts)
                        ? Optional.empty()
                        : Optional.of("nothing listens on port " + number);
            } catch (IOException _) {
                return Optional.of("the host " + host + " is unknown");
            }
        }

        private boolean accepts(InetAddress address) {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(new InetSocketAddress(address, number), PROBE_MS);
                return true;
            } catch (IOException _) {
                return false;
            }
        }

        @Override
        public void requireVacant() throws LaunchException {
            if (obstacle().isEmpty()) {
                throw new LaunchException("another process already listens on port " + number
                        + ". Stop it, or write {port} to get a free port");
            }
        }
    }

    /** A GET request is answered with a status below 400. */
    record Url(URI uri, Port port) implements Readiness {

        private static final String INVALID =
                "the URL to wait for is invalid. Write it like http://localhost:{port}/health";

        static Url parse(String text) throws LaunchException {
            try {
                URI uri = new URI(text);
                if (uri.getHost() == null) {
                    throw new LaunchException(INVALID);
                }
                return new Url(
                        uri,
                        Port.of(uri.getHost(), uri.getPort() < 0 ? uri.toURL().getDefaultPort() : uri.getPort()));
            } catch (URISyntaxException | IOException _) {
                throw new LaunchException(INVALID);
            }
        }

        @Override
        public Optional<String> obstacle() {
            try {
                int status = status();
                return status >= HttpURLConnection.HTTP_OK && status < HttpURLConnection.HTTP_BAD_REQUEST
                        ? Optional.empty()
                        : Optional.of("its URL answers with status " + status);
            } catch (IOException e) {
                return port.obstacle()
                        .or(() -> Optional.of("the request for its URL fails with "
                                + e.getClass().getSimpleName()));
            }
        }

        private int status() throws IOException {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            try {
                connection.setConnectTimeout(PROBE_MS);
                connection.setReadTimeout(PROBE_MS);
                connection.setInstanceFollowRedirects(false);
                connection.setRequestProperty("Accept", "*/*");
                if (uri.getUserInfo() != null) {
                    byte[] user = uri.getUserInfo().getBytes(StandardCharsets.UTF_8);
                    connection.setRequestProperty(
                            "Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
                }
                return connection.getResponseCode();
            } finally {
                connection.disconnect();
            }
        }

        @Override
        public void requireVacant() throws LaunchException {
            port.requireVacant();
        }
    }

    /** The service has printed a text. One thread writes, and any may ask. */
    final class Output implements Readiness {

        private final byte[] wanted;
        private final byte[] latest;
        private volatile boolean seen;

        Output(String text) {
            wanted = text.getBytes(StandardCharsets.UTF_8);
            latest = new byte[wanted.length];
            seen = text.isEmpty();
        }

        @Override
        public Optional<String> obstacle() {
            return seen ? Optional.empty() : Optional.of("it has not printed the text to wait for");
        }

        @Override
        public PrintStream watching(PrintStream copy) {
            return new PrintStream(copy, false, StandardCharsets.UTF_8) {
                @Override
                public void write(byte[] bytes, int offset, int length) {
                    for (int i = 0; i < length && !seen; i++) {
                        System.arraycopy(latest, 1, latest, 0, latest.length - 1);
                        latest[latest.length - 1] = bytes[offset + i];
                        seen = Arrays.equals(latest, wanted);
                    }
                    super.write(bytes, offset, length);
                }
            };
        }
    }
}
