package dev.postage.calibration.workload.heldout;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;

/** Orders in Avro, MessagePack and Java serialization. */
final class BinaryFormats {
    private static final Schema LINE = SchemaBuilder.record("Line")
            .fields()
            .requiredString("sku")
            .requiredString("description")
            .requiredInt("quantity")
            .requiredDouble("price")
            .endRecord();
    private static final Schema ORDER = SchemaBuilder.record("Order")
            .fields()
            .requiredLong("id")
            .optionalString("note")
            .name("lines")
            .type(Schema.createArray(LINE))
            .noDefault()
            .endRecord();

    private BinaryFormats() {}

    static Workload avroRead() throws Exception {
        GenericDatumWriter<GenericRecord> writer = new GenericDatumWriter<>(ORDER);
        GenericDatumReader<GenericRecord> reader = new GenericDatumReader<>(ORDER);
        List<byte[]> messages = Samples.map(Samples.largeOrders(), order -> avro(order, writer));
        return index -> (Long) reader.read(null, DecoderFactory.get().binaryDecoder(messages.get(index), null))
                .get("id");
    }

    static Workload avroWrite() {
        GenericDatumWriter<GenericRecord> writer = new GenericDatumWriter<>(ORDER);
        List<Order> orders = Samples.smallOrders();
        return index -> avro(orders.get(index), writer).length;
    }

    static Workload msgpackRead() throws Exception {
        List<byte[]> messages = Samples.map(Samples.largeOrders(), BinaryFormats::msgpack);
        return index -> {
            try (MessageUnpacker unpacker = MessagePack.newDefaultUnpacker(messages.get(index))) {
                return unpacker.unpackValue().asArrayValue().size();
            }
        };
    }

    static Workload msgpackWrite() {
        List<Order> orders = Samples.smallOrders();
        return index -> msgpack(orders.get(index)).length;
    }

    static Workload serialization() throws Exception {
        List<Map<String, Object>> orders = Samples.map(Samples.smallOrders(), Order::toMap);
        return index -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(orders.get(index));
            }
            try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
                return ((Map<?, ?>) in.readObject()).size();
            }
        };
    }

    private static byte[] avro(Order order, GenericDatumWriter<GenericRecord> writer) throws IOException {
        GenericRecord datum = new GenericData.Record(ORDER);
        datum.put("id", order.id());
        datum.put("note", order.note());
        datum.put("lines", order.lines().stream().map(BinaryFormats::avroLine).toList());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(bytes, null);
        writer.write(datum, encoder);
        encoder.flush();
        return bytes.toByteArray();
    }

    private static GenericRecord avroLine(Order.Line line) {
        GenericRecord datum = new GenericData.Record(LINE);
        datum.put("sku", line.sku());
        datum.put("description", line.description());
        datum.put("quantity", line.quantity());
        datum.put("price", line.price());
        return datum;
    }

    private static byte[] msgpack(Order order) throws IOException {
        try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
            packer.packArrayHeader(order.lines().size());
            for (Order.Line line : order.lines()) {
                packer.packMapHeader(3);
                packer.packString("description").packString(line.description());
                packer.packString("quantity").packInt(line.quantity());
                packer.packString("price").packDouble(line.price());
            }
            return packer.toByteArray();
        }
    }
}
