package dev.postage.report.cost.code.changes;

import dev.postage.report.cost.code.classes.MethodCode;
import dev.postage.report.cost.code.classes.MethodDigester;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Optional;

/**
 * A method, class declaration, library or resource that differs from a baseline's.
 *
 * @param key as in {@link MethodCode}; a removed method has an empty descriptor
 * @param sourceFile the file name without folders; empty if it is unknown
 * @param line the changed line that most likely costs more, or else the one after a deletion, or else the method's
 *     first line; 0 if it is unknown
 * @param ofTests whether it is part of the project's tests
 * @param callsMore whether it has a call or an allocation that it did not have
 * @param redirect the token of the new call, if the edit has only put that call in place of others
 * @param costBefore as in {@link SavedMethod#cost}
 */
public record CodeChange(
        Kind kind,
        MethodKey key,
        String sourceFile,
        int line,
        boolean ofTests,
        boolean callsMore,
        Optional<String> redirect,
        Optional<Counts> costBefore) {

    /** Whether the edit has only made it call that method instead of another, or with other parameters. */
    public boolean redirectsTo(CodeChange callee) {
        return !equals(callee) && redirect.equals(Optional.of(callee.token()));
    }

    /** What stands for a call of this method in {@link #redirect} and {@link MethodCode#calls()}. */
    public String token() {
        return MethodDigester.tokenOfCall(key);
    }

    /** How it differs, starting with the kind that most directly explains growth. */
    public enum Kind {
        /** The method has other instructions or annotations. */
        CHANGED,
        /** The jar has other classes. */
        LIBRARY,
        /** The method is new in a class that the baseline has. */
        ADDED,
        /** The method is gone, so an inherited one may run in its place. */
        REMOVED,
        /** The class differs in any other way, such as its supertypes, fields, modifiers or annotations. */
        DECLARATION,
        /** A main resource was edited, added or deleted. */
        RESOURCE;

        /** Whether a whole file has changed, whose name is the descriptor of the key. */
        public boolean isFile() {
            return this == LIBRARY || this == RESOURCE;
        }
    }
}
