package dev.postage.report.cli;

import dev.postage.codec.amqp.cli.Main;
import dev.postage.codec.gmq.cli.GmqMain;
import dev.postage.report.bench.run.CodecBenchmarks;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import java.io.BufferedOutputStream;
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
    AMQP("Shows, checks and converts AMQP 1.0 messages as RabbitMQ 4 keeps them.") {
        @Override
        int run(List<String> words, Console console, Cleanup cleanup) {
            PrintStream out = buffered(console);
            int code = Main.run(words.toArray(String[]::new), System.in, out, console.err());
            out.flush();
            return code;
        }
    },
    GMQ("Encodes, decodes and checks GMQ messages, and writes Java for a schema.") {
        @Override
        int run(List<String> words, Console console, Cleanup cleanup) {
            PrintStream out = buffered(console);
            int code = GmqMain.execute(words, out, console.err());
            out.flush();
            return code;
        }
    },
    BENCH_CODEC("Measures the time and the allocated bytes of the codecs and their peers.") {
        @Override
        int run(List<String> words, Console console, Cleanup cleanup) {
            return new CodecBenchmarks(console).run(words, cleanup);
        }
    };

    private final String description;

    DelegatedCommand(String description) {
        this.description = description;
    }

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

    /** Its line in the help. */
    CommandSpec listed() {
        CommandSpec spec = CommandSpec.create();
        spec.usageMessage().description(description);
        return spec;
    }

    /** There may be a line for each of many messages. */
    private static PrintStream buffered(Console console) {
        return new PrintStream(new BufferedOutputStream(console.out()), false, StandardCharsets.UTF_8);
    }
}
