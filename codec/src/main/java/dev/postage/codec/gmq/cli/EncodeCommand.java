package dev.postage.codec.gmq.cli;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.gmq.GmqJsonException;
import dev.postage.codec.gmq.frame.Composer;
import dev.postage.codec.gmq.idl.IdlException;
import dev.postage.codec.input.TextInput;
import dev.postage.codec.json.JsonException;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonReader;
import dev.postage.codec.json.JsonString;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Reads one JSON value per line and prints its encoding in hex, or {"error"} if it does not match the type. */
final class EncodeCommand implements Command {
    private static final String LINES = "--json-lines";

    @Override
    public String usage() {
        return "encode" + CodingOptions.USAGE + LINES + " FILE";
    }

    @Override
    public int execute(List<String> arguments, TextInput.Opener texts, PrintStream out, PrintStream err)
            throws UsageException, IOException, IdlException {
        CodingOptions coding = CodingOptions.of(arguments, texts, LINES);
        Composer composer = coding.composer();
        int code = GmqMain.OK;
        try (TextInput lines = Options.lines(coding.file(), texts)) {
            boolean any = false;
            boolean blank = false;
            boolean more = true;
            while (more) {
                try {
                    Optional<String> line = lines.line();
                    more = line.isPresent();
                    boolean empty = more && line.get().isBlank();
                    blank |= empty;
                    if (more && !empty) {
                        any = true;
                        out.println(hex(line.get(), coding, composer));
                    } else if (!more && !any && blank) {
                        // such as the line of a variable that is not set
                        any = true;
                        out.println(hex("", coding, composer));
                    }
                } catch (CodecException | JsonException | GmqJsonException | IllegalArgumentException e) {
                    out.println(JsonObject.of("error", new JsonString(e.getMessage())));
                    code = GmqMain.MALFORMED;
                }
            }
        }
        return code;
    }

    private static String hex(String json, CodingOptions coding, Composer composer)
            throws CodecException, JsonException, GmqJsonException {
        composer.toGrowingArray();
        int length = (int) coding.type().compose(coding.type().fromJson(JsonReader.readLine(json)), composer);
        return HexFormat.of().formatHex(composer.array(), 0, length);
    }
}
