package dev.postage.report.it;

import java.io.IOException;
import java.util.Map;

/** The files of a project, by path, before and after a change. Each edit is written as {@code [[old|new]]}. */
record TwoCommits(Map<String, String> files) {
    private static final String EDIT = "\\[\\[(.*?)\\|(.*?)]]";

    /** Commits the old side with whatever else the project has, and leaves the new side in the working tree. */
    void commitAndEdit(ShopProject shop) throws Exception {
        write(shop, "$1");
        shop.commit();
        write(shop, "$2");
    }

    /** A file that is blank on one side does not exist there. */
    private void write(ShopProject shop, String side) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            String text = file.getValue().replaceAll(EDIT, side);
            if (!text.isBlank()) {
                shop.write(file.getKey(), text);
            }
        }
    }
}
