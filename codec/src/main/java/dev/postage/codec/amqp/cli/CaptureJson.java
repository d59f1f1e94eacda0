package dev.postage.codec.amqp.cli;

import dev.postage.codec.amqp.Scan;
import dev.postage.codec.amqp.wire.Cursor;
import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.bytes.Octets;
import dev.postage.codec.json.JsonArray;
import dev.postage.codec.json.JsonInteger;
import dev.postage.codec.json.JsonObject;
import dev.postage.codec.json.JsonString;
import dev.postage.codec.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What one side of a connection has sent, as JSON: protocol headers, frames, and the messages in those. */
final class CaptureJson {
    /** By the four octets after the letters. */
    private static final Map<Integer, String> PROTOCOLS = Map.of(
            0x00010000, "AMQP 1.0",
            0x02010000, "TLS for AMQP 1.0",
            0x03010000, "SASL for AMQP 1.0",
            0x00000901, "AMQP 0-9-1");

    private final Octets in;
    private final boolean withBody;
    private final Scan scan = new Scan();
    private final List<JsonValue> frames = new ArrayList<>();
    private final List<JsonValue> unreadable = new ArrayList<>();
    private final ValueJson values = new ValueJson(unreadable);

    private final Capture messages = new Capture();

    private CaptureJson(byte[] octets, boolean withBody) {
        this.in = new Octets(octets);
        this.withBody = withBody;
    }

    /** Whether the octets hold a protocol header, or any frame besides the transfers of one message. */
    static boolean isCapture(byte[] octets) throws CodecException {
        Octets in = new Octets(octets);
        if (!Frame.begins(octets)) {
            return Capture.isHeader(in, 0);
        }
        Frame frame = Frame.at(in, 0);
        Frame first = frame;
        while (!frame.isHeartbeat() && frame.performative() == Performative.TRANSFER && frame.continues(first)) {
            if (in.length() - frame.end() < Capture.HEADER_LENGTH) {
                return false;
            }
            if (!frame.isSet("more")) {
                return true;
            }
            frame = Frame.at(in, frame.end());
        }
        return true;
    }

    /** Everything up to the first damage, which is noted, because a capture often ends within a frame. */
    static JsonObject of(byte[] octets, boolean withBody) {
        CaptureJson capture = new CaptureJson(octets, withBody);
        try {
            int at = 0;
            while (at < octets.length) {
                at = Capture.isHeader(capture.in, at) ? capture.header(at) : capture.frame(Frame.at(capture.in, at));
            }
        } catch (CodecException e) {
            capture.values.note(e);
        }
        Map<String, JsonValue> members = JsonResults.right();
        members.put("frames", new JsonArray(capture.frames));
        if (!capture.unreadable.isEmpty()) {
            members.put("unreadable", new JsonArray(capture.unreadable));
        }
        return new JsonObject(members);
    }

    private int header(int at) throws CodecException {
        int id = in.i32(at + Integer.BYTES);
        String protocol =
                PROTOCOLS.getOrDefault(id, "unknown, " + Hex.write(in.copy(at + Integer.BYTES, Integer.BYTES)));
        Map<String, JsonValue> members = entry("protocol header", at);
        members.put("protocol", new JsonString(protocol));
        frames.add(new JsonObject(members));

        int end = at + Capture.HEADER_LENGTH;
        boolean hasFrames = id == 0x00010000 || id == 0x03010000;
        if (end < in.length() && !hasFrames) {
            throw new CodecException(end, "unencrypted frames of AMQP 1.0", "another protocol");
        }
        return end;
    }

    private int frame(Frame frame) throws CodecException {
        Map<String, JsonValue> members =
                entry(frame.isHeartbeat() ? "heartbeat" : frame.performative().label(), frame.start());
        members.put("channel", JsonInteger.of(frame.channel()));
        if (!frame.isHeartbeat()) {
            members.put("fields", fields(frame));
            // the last transfer of a message gets the whole of it, with offsets that count from its start
            messages.add(frame).ifPresent(octets -> members.put("message", message(octets)));
        }
        frames.add(new JsonObject(members));
        return frame.end();
    }

    private static Map<String, JsonValue> entry(String name, int offset) {
        Map<String, JsonValue> members = new LinkedHashMap<>();
        members.put("name", new JsonString(name));
        members.put("offset", JsonInteger.of(offset));
        return members;
    }

    private JsonObject fields(Frame frame) throws CodecException {
        Map<String, JsonValue> fields = new LinkedHashMap<>();
        Cursor cursor = frame.fields();
        for (String name : frame.performative().fields()) {
            if (!cursor.next()) {
                break;
            }
            if (cursor.isNull()) {
                continue;
            }
            if (frame.isSasl() && !Credentials.isHarmlessInSasl(name, cursor)) {
                fields.put(name, new JsonString(Credentials.HIDDEN));
            } else {
                fields.put(name, cursor.isCompound() ? values.typed(cursor) : values.plain(cursor));
            }
        }
        return new JsonObject(fields);
    }

    private JsonObject message(byte[] octets) {
        try {
            scan.scan(octets);
            scan.check();
            return MessageJson.of(scan, 0, withBody);
        } catch (CodecException e) {
            return JsonResults.wrong(e);
        }
    }
}
