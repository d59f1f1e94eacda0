package dev.postage.codec.amqp.cli;

import dev.postage.codec.input.TextInput;
import dev.postage.codec.input.UserLocale;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The entry point of {@code postage amqp}, which processes messages from a file or standard input. */
public final class Main {
    static final int OK = 0;
    static final int BAD_MESSAGE = 1;
    static final int NOT_VERIFIED = 4;
    private static final int FAILED = 1;
    private static final int BAD_USAGE = 2;

    private static final Set<String> HELP = Set.of("--help", "-h");

    private static final String USAGE = """
            usage: postage amqp COMMAND [OPTIONS] [FILE]
              inspect   [--value]                                      show sections and fields, or a capture's frames
              reemit    --exchange E --routing-key K [--redelivered] [--delivery-count N] [--stored]
                                                                       re-emit as RabbitMQ does for a consumer
              convert   --to 0-9-1|mqtt5 --exchange E --routing-key K  convert from AMQP 1.0
              convert   --from 0-9-1|mqtt5 [--to 0-9-1|mqtt5] [--exchange E] [--routing-key K]
                                                                       convert from JSON lines, by default to AMQP 1.0
              checksum  [--add crc32|adler32] [--verify]               add a checksum to the footer, or verify it
              store                                                    convert to the stored form
              load                                                     convert from the stored form
            Reads FILE, or standard input if there is none. The input is one binary message. With --hex-lines it is any number
            of messages in hex: one per line, or as dumps from xxd, 'hexdump -C' or Wireshark.
            --json prints one JSON object per message.
            exit code: 0 success, 1 invalid message or wrong checksum, 2 invalid command line or unreadable file,
                       4 no checksum to verify. With --json, only a verification gives 1 for an invalid message""";

    private Main() {}

    /** Runs one command and exits the JVM with its exit code. */
    public static void main(String[] words) throws IOException {
        try (PrintStream out = stream(FileDescriptor.out);
                PrintStream err = stream(FileDescriptor.err)) {
            int code = run(words, TextInput::utf8, System.in, out, err);
            // a stream that prints keeps its errors to itself
            if (out.checkError()) {
                err.println(
                        "postage amqp: could not write the whole result to standard output. The pipe may be closed, or"
                                + " the disk may be full");
                code = FAILED;
            }
            err.flush();
            System.exit(code);
        }
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(
                new BufferedOutputStream(new FileOutputStream(descriptor)), false, StandardCharsets.UTF_8);
    }

    /**
     * Runs one command and leaves the streams open.
     *
     * @param words the command and its options
     * @param texts opens the input if it is text
     * @param in the input to read if no file is given
     * @return the exit code: 0 for success, 1 for an invalid message or a wrong checksum, 2 for an invalid command
     *     line or an unreadable file, 4 if a message has no checksum to verify
     */
    public static int run(String[] words, TextInput.Opener texts, InputStream in, PrintStream out, PrintStream err) {
        if (words.length == 0
                || words[0].equals("help")
                || Arrays.stream(words).limit(2).anyMatch(HELP::contains)) {
            (words.length == 0 ? err : out).println(USAGE);
            return words.length == 0 ? BAD_USAGE : OK;
        }
        try {
            Optional<String> loss = UserLocale.loss(List.of(words));
            if (loss.isPresent()) {
                throw new UsageException(loss.get());
            }
            return Invocation.of(words).run(texts, in, out);
        } catch (UsageException e) {
            err.println("postage amqp: " + e.getMessage());
        } catch (NoSuchFileException e) {
            err.println("postage amqp: " + e.getFile()
                    + " does not exist. Give an existing file, or none to read standard input");
        } catch (IOException e) {
            err.println("postage amqp: " + e + ". Check that the file is readable");
        } catch (OutOfMemoryError e) {
            err.println("postage amqp: a message is too large for this JVM's heap. Raise the limit, for example with"
                    + " JAVA_TOOL_OPTIONS=-Xmx4g");
            return FAILED;
        } catch (RuntimeException | StackOverflowError e) {
            err.println("postage amqp: internal error. Please report this bug, with the stack trace below");
            e.printStackTrace(err);
            return FAILED;
        }
        return BAD_USAGE;
    }
}
