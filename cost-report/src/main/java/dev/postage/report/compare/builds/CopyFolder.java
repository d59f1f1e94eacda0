package dev.postage.report.compare.builds;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.TempFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Makes counts from the working tree comparable with those from a copy. Code that handles the absolute path of a file
 * costs more in a folder with a longer path.
 */
public final class CopyFolder {
    /** The fewest random characters in the name of a temporary folder. */
    private static final int SHORTEST_NAME = 4;

    /** How much longer the path of the base may be, and so how much growth of such code it can hide. */
    private static final int TOLERANCE_PERCENT = 20;

    private CopyFolder() {}

    /**
     * Whether a base can be compared with a branch, by the lengths of the paths at which they were counted. A
     * shorter path of the base can only look like growth, which is counted again in the copy before it fails.
     */
    public static boolean areComparable(int baseLength, int branchLength) {
        return baseLength * 100 <= branchLength * (100 + TOLERANCE_PERCENT);
    }

    /** A new private path that is as long and ends like that of the working tree, or else is as short as possible. */
    static Path like(Path tree, Cleanup cleanup) throws LaunchException, IOException {
        String path = tree.toString();
        int start = Path.of(System.getProperty("java.io.tmpdir"))
                        .toRealPath()
                        .toString()
                        .length()
                + 1;
        int end = path.indexOf(File.separatorChar, start + SHORTEST_NAME);
        Path folder = TempFolder.make(cleanup, end < 0 ? SHORTEST_NAME : end - start);
        return folder.toRealPath().resolve(path.substring((end < 0 ? path.lastIndexOf(File.separatorChar) : end) + 1));
    }
}
