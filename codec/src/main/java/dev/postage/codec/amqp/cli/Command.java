package dev.postage.codec.amqp.cli;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.json.JsonException;
import dev.postage.codec.json.JsonObject;

/** The operation that a subcommand applies to each message. */
interface Command {
    /** The answer to one input: octets, or the text of a line where {@link #readsText}. */
    JsonObject answer(byte[] input) throws CodecException, JsonException;

    /** The answer for people. */
    String plain(JsonObject answer);

    /** The exit code that an answer calls for. In JSON, the answer itself reports an invalid message. */
    default int exitCode(JsonObject answer, boolean json) {
        return json || JsonResults.isRight(answer) ? Main.OK : Main.BAD_MESSAGE;
    }

    /** Whether the input is lines of text and not of hex. */
    default boolean readsText() {
        return false;
    }
}
