package dev.postage.agent.instrument.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.ClassPrefixes;
import dev.postage.agent.library.InlinedLines;
import java.util.List;

/** The classes whose methods are counted by source line. Immutable. */
public final class LineClasses {
    private final ClassPrefixes classes;

    /** @param names as for {@link ClassPrefixes} */
    public LineClasses(List<String> names) {
        classes = new ClassPrefixes(names);
    }

    /** Initialises what splitting needs. Doing that later would use up the program's identity hash codes. */
    public void prepare() throws ClassNotFoundException {
        if (!classes.isEmpty()) {
            Class.forName(SourceSite.class.getName());
            Class.forName(LineScanner.class.getName());
            Class.forName(LineDigests.class.getName());
            Class.forName(InlinedLines.class.getName());
            Class.forName(LineSplitter.class.getName());
        }
    }

    /** Whether the class with this internal name is one of them. */
    public boolean contains(String className) {
        return classes.contains(className);
    }
}
