package dev.postage.report.launch;

import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ServiceProcess;
import java.util.Optional;

/**
 * A broker that accepts connections.
 *
 * @param uri its address
 * @param process present if Postage started it
 */
public record RunningBroker(String uri, Optional<ServiceProcess> process) {

    /** A broker that someone else runs. */
    public static RunningBroker at(String uri) {
        return new RunningBroker(uri, Optional.empty());
    }

    /** Why the broker has died; empty while it runs, and always for one that someone else runs. */
    public Optional<ProcessException> failure() throws InterruptedException {
        return process.isPresent() ? process.get().failure() : Optional.empty();
    }

    /** The real cause of a client's failure: if the broker has died, a client only sees a closed connection. */
    public ProcessException causeOf(ProcessException clientFailure) throws InterruptedException {
        return failure().orElse(clientFailure);
    }
}
