package dev.postage.report.measure;

import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Messaging;
import dev.postage.report.launch.Program;
import java.nio.file.Path;

/** The broker that scenarios get their messages from. */
public sealed interface Broker {

    /**
     * Gets it ready.
     *
     * @param jvm of the installation that runs broker and feeder
     * @param folder where they keep temporary files
     * @throws LaunchException when broker or feeder do not get ready
     */
    Messaging start(ChildJvm jvm, Path folder, Cleanup cleanup) throws LaunchException, InterruptedException;

    /**
     * A broker that is started when the first scenario needs it, and ended with the engine.
     *
     * @param name how messages call it
     * @param broker a program that starts it and prints {@code ready URI}
     * @param feeder a program that fills queues, with <code>{broker}</code> in its words
     */
    record Own(String name, Program broker, Program feeder) implements Broker {
        @Override
        public Messaging start(ChildJvm jvm, Path folder, Cleanup cleanup)
                throws LaunchException, InterruptedException {
            return Messaging.start(name, broker, feeder, jvm, folder, cleanup);
        }
    }

    /**
     * A broker that runs already.
     *
     * @param uri its address
     * @param feeder a program that fills queues, with <code>{broker}</code> in its words
     */
    record Address(String uri, Program feeder) implements Broker {
        @Override
        public Messaging start(ChildJvm jvm, Path folder, Cleanup cleanup)
                throws LaunchException, InterruptedException {
            return Messaging.at(uri, feeder, jvm, folder, cleanup);
        }
    }
}
