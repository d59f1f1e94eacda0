package dev.postage.codec.gmq.cli;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.gmq.frame.Parser;
import dev.postage.codec.gmq.idl.IdlException;
import dev.postage.codec.input.HexDigits;
import dev.postage.codec.input.HexInput;
import dev.postage.codec.input.TextInput;
import dev.postage.codec.input.TextOutput;
import dev.postage.codec.json.JsonInteger;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonString;
import dev.postage.codec.json.JsonValue;
import java.io.IOException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads one hex-encoded message per line and prints it as JSON, or as {"error","offset"} if it is malformed. */
final class DecodeCommand implements Command {
    private static final String LINES = "--hex-lines";

    @Override
    public String usage() {
        return "decode" + CodingOptions.USAGE + "--json " + LINES + " FILE";
    }

    @Override
    public int execute(List<String> arguments, TextInput.Opener texts, PrintStream out, PrintStream err)
            throws UsageException, IOException, IdlException {
        CodingOptions coding = CodingOptions.of(arguments, texts, LINES, "--json");
        Parser parser = coding.parser();
        int code = GmqMain.OK;
        try (TextInput lines = Options.lines(coding.file(), texts)) {
            HexInput hex = new HexInput(lines);
            boolean blankIsValue = isValue(new byte[0], coding, parser);
            boolean any = false;
            boolean more = true;
            while (more) {
                try {
                    Optional<byte[]> bytes = blankIsValue ? line(lines) : hex.next();
                    if (bytes.isEmpty() && !any && hex.passed()) {
                        // such as the line of a variable that is not set
                        bytes = Optional.of(new byte[0]);
                    }
                    any = true;
                    more = bytes.isPresent();
                    if (more) {
                        parser.over(bytes.get());
                        JsonValue value = coding.type().toJson(coding.type().parseOnly(parser));
                        TextOutput.print(out, value.toString());
                    }
                } catch (CodecException e) {
                    out.println(error(e));
                    code = GmqMain.MALFORMED;
                }
            }
        }
        return code;
    }

    /** A struct without members is no bytes in the bare profile. */
    private static boolean isValue(byte[] bytes, CodingOptions coding, Parser parser) {
        try {
            parser.over(bytes);
            coding.type().parseOnly(parser);
            return true;
        } catch (CodecException e) {
            return false;
        }
    }

    private static Optional<byte[]> line(TextInput lines) throws IOException, CodecException {
        Optional<String> line = lines.line();
        return line.isPresent() ? Optional.of(HexDigits.octets(line.get())) : Optional.empty();
    }

    private static JsonValue error(CodecException e) {
        Map<String, JsonValue> error = new LinkedHashMap<>();
        error.put("error", new JsonString(e.getMessage()));
        error.put("offset", JsonInteger.of(e.offset()));
        return new JsonObject(error);
    }
}
