package dev.postage.calibration.workload.library;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Field;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Type;
import com.google.protobuf.Value;
import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.util.List;

/** Protocol Buffers, with the message types that come with the library. */
final class Protobuf {

    private Protobuf() {}

    static Workload structWrite() {
        List<Order> orders = Samples.smallOrders();
        return index -> struct(orders.get(index)).toByteArray().length;
    }

    static Workload structRead() throws Exception {
        List<byte[]> messages =
                Samples.map(Samples.smallOrders(), order -> struct(order).toByteArray());
        return index -> Struct.parseFrom(messages.get(index)).getFieldsCount();
    }

    static Workload descriptorRead() throws Exception {
        List<byte[]> messages =
                Samples.map(Samples.largeOrders(), order -> descriptor(order).toByteArray());
        return index -> DescriptorProto.parseFrom(messages.get(index)).getFieldCount();
    }

    static Workload dynamicRead() throws Exception {
        List<byte[]> messages =
                Samples.map(Samples.smallOrders(), order -> type(order).toByteArray());
        return index -> DynamicMessage.parseFrom(Type.getDescriptor(), messages.get(index))
                .getSerializedSize();
    }

    private static Struct struct(Order order) {
        ListValue.Builder lines = ListValue.newBuilder();
        for (Order.Line line : order.lines()) {
            Struct.Builder fields = Struct.newBuilder()
                    .putFields(
                            "sku", Value.newBuilder().setStringValue(line.sku()).build())
                    .putFields(
                            "price",
                            Value.newBuilder().setNumberValue(line.price()).build());
            lines.addValues(Value.newBuilder().setStructValue(fields));
        }
        return Struct.newBuilder()
                .putFields(
                        "note", Value.newBuilder().setStringValue(order.note()).build())
                .putFields("lines", Value.newBuilder().setListValue(lines).build())
                .build();
    }

    private static DescriptorProto descriptor(Order order) {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(order.customer());
        for (Order.Line line : order.lines()) {
            message.addField(FieldDescriptorProto.newBuilder()
                    .setName(line.sku())
                    .setNumber(line.quantity())
                    .setType(FieldDescriptorProto.Type.TYPE_STRING)
                    .setDefaultValue(line.description()));
        }
        return message.build();
    }

    private static Type type(Order order) {
        Type.Builder message = Type.newBuilder().setName(order.customer());
        for (Order.Line line : order.lines()) {
            message.addFields(Field.newBuilder()
                    .setName(line.sku())
                    .setNumber(line.quantity())
                    .setDefaultValue(line.description()));
        }
        return message.build();
    }
}
