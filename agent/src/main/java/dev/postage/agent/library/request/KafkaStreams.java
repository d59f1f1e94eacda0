package dev.postage.agent.library.request;

import java.util.List;

/** Kafka Streams pushes each record through its topology depth first, so the source node's call covers every step. */
final class KafkaStreams implements Framework {

    @Override
    public String name() {
        return "Kafka Streams";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(new Processes().required());
    }

    private static final class Processes extends Hook {
        Processes() {
            super("org/apache/kafka/streams/processor/internals/SourceNode", "process");
        }

        /** The records that a test pipes through a {@code TopologyTestDriver} are part of its own work. */
        @Override
        public void enter(Call call) {
            if (!call.isDirect()
                    && Members.field(call.self(), "context", "recordContext", "topic") instanceof String topic) {
                call.begin(Request.Kind.LISTENER).route("Kafka Streams " + Destinations.stable(topic), Request.SERVER);
            }
        }

        @Override
        public void exit(Call call) {
            call.finishEntered();
        }
    }
}
