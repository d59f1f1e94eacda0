package dev.postage.report.document.layout;

/** What one entry of a list or a table is, to say what a shortened one omits. */
public sealed interface Noun {
    /** In the singular. */
    String word();

    /** Entries that are shortened like any others. */
    record Plain(String word) implements Noun {}

    /** Entries that a format treats specially when it runs out of room. */
    enum Special implements Noun {
        /** A failure shortens these last. */
        BROKEN_LIMIT("broken limit"),
        /** A table of source lines has already been cut to size. */
        SOURCE_LINE("source line"),
        /** A table of changed methods always keeps its first rows. */
        CHANGED_METHOD("changed method"),
        /** SQL, of which every screen shows a row. */
        STATEMENT("statement"),
        /** Sentences, which are never left out as a whole. */
        NOTE("note");

        private final String word;

        Special(String word) {
            this.word = word;
        }

        @Override
        public String word() {
            return word;
        }
    }
}
