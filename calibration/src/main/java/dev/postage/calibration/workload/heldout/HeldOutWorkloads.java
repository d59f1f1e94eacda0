package dev.postage.calibration.workload.heldout;

import static dev.postage.calibration.workload.Definition.heldOut;
import static dev.postage.calibration.workload.WarmUp.LONG;
import static dev.postage.calibration.workload.WarmUp.MEDIUM;

import dev.postage.calibration.workload.Definition;
import dev.postage.fixtures.codec.CodecWorks;
import dev.postage.fixtures.codec.MessageWork;
import java.util.List;

/** The workloads by which the fitted prices are judged. */
public final class HeldOutWorkloads {
    private static final List<Definition> ALL = List.of(
            scenario("gmq-encode"),
            scenario("protobuf-encode"),
            heldOut("snakeyaml-read", LONG, TextFormats::yamlRead),
            heldOut("snakeyaml-write", LONG, TextFormats::yamlWrite),
            heldOut("json-java-read", MEDIUM, TextFormats::jsonRead),
            heldOut("json-java-write", MEDIUM, TextFormats::jsonWrite),
            heldOut("avro-read", MEDIUM, BinaryFormats::avroRead),
            heldOut("avro-write", MEDIUM, BinaryFormats::avroWrite),
            heldOut("msgpack-read", MEDIUM, BinaryFormats::msgpackRead),
            heldOut("msgpack-write", MEDIUM, BinaryFormats::msgpackWrite),
            heldOut("java-serialization", LONG, BinaryFormats::serialization),
            heldOut("jsoup-select", LONG, Markup::jsoup),
            heldOut("commonmark-render", LONG, Markup::commonmark),
            heldOut("xml-stax-read", LONG, Markup::staxRead),
            heldOut("xml-stax-write", MEDIUM, Markup::staxWrite),
            heldOut("log4j-null", MEDIUM, Telemetry::log4j),
            heldOut("micrometer-record", MEDIUM, Telemetry::micrometer),
            heldOut("reactor-pipeline", MEDIUM, Frameworks::reactor),
            heldOut("spring-expression", LONG, Frameworks::expression),
            heldOut("spring-message", MEDIUM, Frameworks::message),
            heldOut("spring-path-match", MEDIUM, Frameworks::pathMatch),
            heldOut("jwt-verify", LONG, Frameworks::jwt),
            heldOut("hsqldb-select", LONG, Storage::select),
            heldOut("journal-append", MEDIUM, Storage::journal),
            heldOut("gzip-round-trip", MEDIUM, Storage::gzip),
            heldOut("file-read-lines", MEDIUM, Storage::readLines),
            heldOut("java-time", MEDIUM, JdkLibrary::dates),
            heldOut("big-decimal", MEDIUM, JdkLibrary::invoice),
            heldOut("regex-find", MEDIUM, JdkLibrary::regex),
            heldOut("string-format", MEDIUM, JdkLibrary::format),
            heldOut("stream-grouping", MEDIUM, JdkLibrary::grouping),
            heldOut("uri-parse", MEDIUM, JdkLibrary::uri));

    private HeldOutWorkloads() {}

    /** The workloads, in a fixed order. */
    public static List<Definition> all() {
        return ALL;
    }

    private static Definition scenario(String name) {
        return heldOut(name, MEDIUM, () -> {
            MessageWork work = CodecWorks.named(name);
            return index -> work.once();
        });
    }
}
