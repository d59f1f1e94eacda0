package dev.postage.calibration.workload.library;

import static dev.postage.calibration.workload.Definition.fit;
import static dev.postage.calibration.workload.WarmUp.LONG;
import static dev.postage.calibration.workload.WarmUp.MEDIUM;

import dev.postage.calibration.workload.Definition;
import dev.postage.calibration.workload.Samples;
import dev.postage.fixtures.codec.CodecWorks;
import dev.postage.fixtures.codec.MessageWork;
import java.util.List;

/** The fit workloads that run real libraries. */
public final class LibraryWorkloads {
    private static final List<Definition> ALL = List.of(
            fit("jackson-read-small", MEDIUM, () -> Json.jacksonRead(Samples.smallOrders())),
            fit("jackson-read-large", MEDIUM, () -> Json.jacksonRead(Samples.largeOrders())),
            fit("jackson-write", MEDIUM, Json::jacksonWrite),
            fit("jackson-read-tree", MEDIUM, Json::jacksonReadTree),
            fit("jackson-write-tree", MEDIUM, Json::jacksonWriteTree),
            fit("jackson-convert", MEDIUM, Json::jacksonConvert),
            fit("jackson-stream-read", MEDIUM, Json::jacksonStreamRead),
            fit("jackson-stream-write", MEDIUM, Json::jacksonStreamWrite),
            fit("gson-read", MEDIUM, Json::gsonRead),
            fit("gson-read-tree", MEDIUM, Json::gsonReadTree),
            fit("gson-write", MEDIUM, Json::gsonWrite),
            fit("protobuf-struct-write", LONG, Protobuf::structWrite),
            fit("protobuf-struct-read", LONG, Protobuf::structRead),
            fit("protobuf-descriptor-read", MEDIUM, Protobuf::descriptorRead),
            fit("protobuf-dynamic-read", LONG, Protobuf::dynamicRead),
            fit("logback-null", MEDIUM, Logback::toNullStream),
            fit("logback-file", MEDIUM, Logback::toFile),
            fit("logback-exception", LONG, Logback::withException),
            scenario("amqp-before-data"),
            scenario("amqp-after-data"),
            scenario("amqp-after-value"),
            scenario("amqp-protonj2-sequence"),
            scenario("gmq-decode"),
            scenario("gmq-skip"),
            scenario("kryo-encode"),
            scenario("kryo-decode"),
            fit("rabbit-write-frames", MEDIUM, Rabbit::writeFrames),
            fit("rabbit-read-frames", MEDIUM, Rabbit::readFrames),
            fit("rabbit-publish", MEDIUM, Rabbit::publish),
            fit("kafka-batch-write", MEDIUM, Kafka::batchWrite),
            fit("kafka-batch-read", MEDIUM, Kafka::batchRead),
            fit("kafka-gzip-write", MEDIUM, Kafka::gzipWrite),
            fit("kafka-gzip-read", MEDIUM, Kafka::gzipRead),
            fit("kafka-request-parse", MEDIUM, Kafka::requestParse),
            fit("kafka-serializers", MEDIUM, Kafka::serializers),
            fit("h2-select", LONG, Jdbc::select),
            fit("h2-update", LONG, Jdbc::update),
            fit("hikari-borrow", MEDIUM, Jdbc::borrow),
            fit("netty-http-decode", LONG, Netty::httpDecode),
            fit("netty-http-encode", LONG, Netty::httpEncode),
            fit("netty-frames", LONG, Netty::frames),
            fit("netty-buffers", MEDIUM, Netty::buffers),
            fit("guava-collections", MEDIUM, Guava::collections),
            fit("guava-split", MEDIUM, Guava::split),
            fit("guava-hash", MEDIUM, Guava::hash),
            fit("guava-event-bus", MEDIUM, Guava::eventBus),
            fit("caffeine-hits", MEDIUM, Caches::hits),
            fit("caffeine-writes", MEDIUM, Caches::writes),
            fit("csv-read", MEDIUM, Csv::read),
            fit("csv-write", MEDIUM, Csv::write));

    private LibraryWorkloads() {}

    /** The workloads, in a fixed order. */
    public static List<Definition> all() {
        return ALL;
    }

    private static Definition scenario(String name) {
        return fit(name, MEDIUM, () -> {
            MessageWork work = CodecWorks.named(name);
            return index -> work.once();
        });
    }
}
