package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageContacts;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.cache.StartupJarWriter;
import dev.postage.agent.collect.ExitWriter;
import dev.postage.agent.library.LibraryCheck;
import java.io.IOException;
import java.util.Optional;

/** Runs when the JVM exits: writes the counts file, prints warnings and saves the class cache. */
public record ShutdownHook(
        ExitWriter counts,
        InstrumentedClassCache cache,
        Optional<StartupJarWriter> startup,
        LibraryCheck libraries,
        MessageMeter messages)
        implements Runnable {

    @Override
    public void run() {
        // the files that the agent writes are not the program's
        PostageContacts.end();
        writePeak();
        counts.run();
        writeLog();
        PostageThread state = PostageThreads.mute();
        try {
            for (String warning : libraries.warnings()) {
                System.err.println("postage agent, warning: " + warning);
            }
            cache.save();
            if (startup.isPresent()) {
                startup.get().save();
            }
        } catch (IOException e) {
            System.err.println("postage agent, note: the class cache could not be saved:  " + e.getMessage());
        } finally {
            PostageThreads.unmute(state);
        }
    }

    private void writePeak() {
        PostageThread state = PostageThreads.mute();
        try {
            messages.writePeak();
        } catch (IOException e) {
            System.err.println("postage agent: the peak memory could not be written: " + e.getMessage());
        } finally {
            PostageThreads.unmute(state);
        }
    }

    private void writeLog() {
        PostageThread state = PostageThreads.mute();
        try {
            messages.writeLog();
        } catch (IOException | OutOfMemoryError e) {
            System.err.println("postage agent, note: the costs of single messages could not be written: " + e);
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
