package dev.postage.calibration.workload.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.MemoryRecordsBuilder;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.serialization.UUIDDeserializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.apache.kafka.common.utils.Utils;

/** Record batches, requests and serializers of Kafka's client. A batch has one record for each line of an order. */
final class Kafka {
    private static final String TOPIC = "orders";
    private static final short COMMIT_VERSION = 8;
    private static final long TIMESTAMP_MS = 1_700_000_000_000L;

    private Kafka() {}

    static Workload batchWrite() {
        return write(Compression.NONE);
    }

    static Workload batchRead() throws Exception {
        return read(Compression.NONE);
    }

    static Workload gzipWrite() {
        return write(Compression.gzip().build());
    }

    static Workload gzipRead() throws Exception {
        return read(Compression.gzip().build());
    }

    static Workload requestParse() throws Exception {
        List<ByteBuffer> requests = Samples.map(Samples.largeOrders(), Kafka::commitRequest);
        return index -> AbstractRequest.parseRequest(
                        ApiKeys.OFFSET_COMMIT,
                        COMMIT_VERSION,
                        requests.get(index).duplicate())
                .size;
    }

    static Workload serializers() {
        UUIDSerializer keyWriter = new UUIDSerializer();
        UUIDDeserializer keyReader = new UUIDDeserializer();
        StringSerializer valueWriter = new StringSerializer();
        List<Order> orders = Samples.smallOrders();
        return index -> {
            Order order = orders.get(index);
            byte[] key = keyWriter.serialize(TOPIC, new UUID(order.id(), ~order.id()));
            long partition = Utils.toPositive(Utils.murmur2(key)) % 12;
            return partition
                    + valueWriter.serialize(TOPIC, order.note()).length
                    + keyReader.deserialize(TOPIC, key).getMostSignificantBits();
        };
    }

    private static Workload write(Compression compression) {
        List<Order> orders = Samples.largeOrders();
        ByteBuffer buffer = ByteBuffer.allocate(16_384);
        return index -> batch(orders.get(index), compression, buffer.clear()).sizeInBytes();
    }

    private static Workload read(Compression compression) throws Exception {
        List<MemoryRecords> batches =
                Samples.map(Samples.largeOrders(), order -> batch(order, compression, ByteBuffer.allocate(16_384)));
        return index -> {
            long sum = 0;
            for (RecordBatch batch : batches.get(index).batches()) {
                batch.ensureValid();
                for (var entry : batch) {
                    sum += Utils.utf8(entry.value()).length() + entry.headers().length;
                }
            }
            return sum;
        };
    }

    private static MemoryRecords batch(Order order, Compression compression, ByteBuffer buffer) {
        MemoryRecordsBuilder builder = MemoryRecords.builder(buffer, compression, TimestampType.CREATE_TIME, 0);
        Header[] headers = {new RecordHeader("customer", order.customer().getBytes(UTF_8))};
        for (Order.Line line : order.lines()) {
            builder.append(
                    TIMESTAMP_MS, line.sku().getBytes(UTF_8), line.description().getBytes(UTF_8), headers);
        }
        return builder.build();
    }

    private static ByteBuffer commitRequest(Order order) {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName(TOPIC);
        for (Order.Line line : order.lines()) {
            topic.partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(line.quantity())
                            .setCommittedOffset(order.id())
                            .setCommittedMetadata(line.sku()));
        }
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId("billing")
                .setMemberId(order.customer())
                .setTopics(List.of(topic));
        return MessageUtil.toByteBuffer(request, COMMIT_VERSION);
    }
}
