package dev.postage.agent.instrument.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.instrument.plan.Detail;
import dev.postage.agent.library.ClassPrefixes;
import dev.postage.agent.library.InlinedLines;
import dev.postage.agent.library.LambdaOwners;
import java.util.List;
import java.util.Set;

/** Chooses the {@link Detail} of each class. Immutable. */
public final class LineClasses {
    private final ClassPrefixes classes;

    private final Set<String> changedFiles;
    private final boolean byLine;

    /**
     * Chooses by these options.
     *
     * @param names the classes to count by source line, as for {@link ClassPrefixes}
     * @param changedFiles the names of the source files whose calls are totalled
     * @param byLine whether the calls of all files are totalled
     */
    public LineClasses(List<String> names, Set<String> changedFiles, boolean byLine) {
        this.byLine = byLine;
        this.changedFiles = changedFiles;
        classes = new ClassPrefixes(names);
    }

    /** Initialises what splitting needs. Doing that later would use up the program's identity hash codes. */
    public void prepare() throws ClassNotFoundException {
        Class.forName(Detail.class.getName());
        if (!classes.isEmpty() || !changedFiles.isEmpty() || byLine) {
            Class.forName(SourceSite.class.getName());
            Class.forName(LineScanner.class.getName());
            Class.forName(LineDigests.class.getName());
            for (String nested : List.of("", "$Scan", "$Scan$1")) {
                Class.forName(LambdaOwners.class.getName() + nested);
            }
            // this loads the class of its ranges too
            new InlinedLines("", "", "").sourceLine(1);
            Class.forName(LineSplitter.class.getName());
        }
    }

    /** The detail of a class, given whether it is main code whose methods are totalled. */
    public Detail detailOf(String className, byte[] classFile, boolean metered) {
        if (!metered) {
            return contains(className) ? Detail.LINES : Detail.NONE;
        }
        return byLine || changedFiles.contains(LineScanner.fileOf(classFile)) ? Detail.CALLS : Detail.METHODS;
    }

    /** Whether the class with this internal name is counted by source line. */
    public boolean contains(String className) {
        return classes.contains(className);
    }
}
