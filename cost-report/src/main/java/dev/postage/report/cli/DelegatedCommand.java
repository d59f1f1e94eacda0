package dev.postage.report.cli;

import dev.postage.codec.amqp.cli.Main;
import dev.postage.codec.gmq.cli.GmqMain;
import dev.postage.report.bench.output.CodecBenchmarks;
import dev.postage.report.console.Console;
import dev.postage.report.files.TextFile;
import dev.postage.report.launch.Cleanup;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Subcommands that parse their own arguments, because they also run on their own without picocli. They are listed in
 * the help, and their arguments are passed on unchanged.
 */
enum DelegatedCommand {
    AMQP {
        @Override
        int run(List<String> words, Console console, Cleanup cleanup) {
            PrintStream out = buffered(console);
            int code = Main.run(words.toArray(String[]::new), TextFile::open, System.in, out, console.err());
            out.flush();
            return code;
        }
    },
    GMQ {
        @Override
        int run(List<String> words, Console console, Cleanup cleanup) {
            PrintStream out = buffered(console);
            int code = GmqMain.execute(words, TextFile::open, out, console.err());
            out.flush();
            return code;
        }
    },
    BENCH_CODEC {
        @Override
        int run(List<String> words, Console console, Cleanup cleanup) {
            return new CodecBenchmarks(console).run(words, cleanup);
        }
    };

    /**
     * Runs the command.
     *
     * @param words the arguments after its name
     * @return the exit code
     */
    abstract int run(List<String> words, Console console, Cleanup cleanup);

    /** Its name on the command line. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A placeholder that makes picocli list it among the valid commands. */
    CommandSpec listed() {
        return CommandSpec.create();
    }

    /** Buffers the output, because there may be a line for each of many messages. */
    private static PrintStream buffered(Console console) {
        OutputStream checked = new FilterOutputStream(console.out()) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                console.out().write(bytes, offset, length);
                if (console.out().checkError()) {
                    throw new OutputFailed();
                }
            }
        };
        return new PrintStream(new BufferedOutputStream(checked), false, StandardCharsets.UTF_8);
    }

    /** Ends a command whose output goes nowhere. The commands would report any exception as a bug. */
    static final class OutputFailed extends Error {
        private static final long serialVersionUID = 1L;
    }
}
