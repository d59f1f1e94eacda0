package dev.postage.agent.instrument;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.InlinedLines;
import java.util.List;

/** The classes whose methods are counted by source line. Immutable. */
public final class LineClasses {
    /** Stands for the classes that are in no package. */
    private static final String UNNAMED_PACKAGE = "-";

    private final String[] prefixes;

    /** @param names packages, which include their subpackages, and classes, which include their nested classes */
    public LineClasses(List<String> names) {
        prefixes = new String[names.size()];
        for (int i = 0; i < prefixes.length; i++) {
            prefixes[i] = names.get(i).replace('.', '/');
        }
    }

    /** Initialises what splitting needs. Doing that later would use up the program's identity hash codes. */
    public void prepare() throws ClassNotFoundException {
        if (prefixes.length > 0) {
            Class.forName(SourceSite.class.getName());
            Class.forName(LineScanner.class.getName());
            Class.forName(LineDigests.class.getName());
            Class.forName(InlinedLines.class.getName());
            Class.forName(LineSplitter.class.getName());
        }
    }

    /** Whether the class with this internal name is one of them. */
    public boolean contains(String className) {
        for (String prefix : prefixes) {
            if (prefix.equals(UNNAMED_PACKAGE) ? className.indexOf('/') < 0 : isBelow(className, prefix)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBelow(String className, String prefix) {
        return className.startsWith(prefix)
                && (className.length() == prefix.length() || "/$".indexOf(className.charAt(prefix.length())) >= 0);
    }
}
