package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.JarFamily;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.accept.AcceptLine;
import java.util.Optional;

/**
 * A method, class or library that differs from the baseline's.
 *
 * @param className the binary name of the class, or the file name of a library or resource
 * @param method empty for a library or resource and for the declaration of a class
 * @param descriptor of the method, unless it was removed
 * @param file the name of the source file, without folders; empty without debug information
 * @param line from 1: the changed line that most likely costs more, or else the method's first line
 */
public record ChangedCode(
        CodeChange.Kind kind,
        @JsonProperty("class") String className,
        Optional<String> method,
        Optional<String> descriptor,
        Optional<String> file,
        Optional<Integer> line) {

    public static ChangedCode of(CodeChange change) {
        boolean wholeFile = change.kind().isFile();
        boolean method = !wholeFile && change.kind() != CodeChange.Kind.DECLARATION;
        return new ChangedCode(
                change.kind(),
                wholeFile ? change.key().descriptor() : change.key().className(),
                Optional.of(change.key().name()).filter(_ -> method),
                Optional.of(change.key().descriptor()).filter(descriptor -> method && !descriptor.isEmpty()),
                Optional.of(change.sourceFile()).filter(file -> !file.isEmpty()),
                Optional.of(change.line()).filter(line -> line > 0));
    }

    /** What a reader takes for one change: a method with its overloads and lambdas, or a family of jars. */
    public String subject() {
        return JarFamily.of(AcceptLine.nameOf(className, method));
    }

    boolean hasLambdaName() {
        return method.filter(name -> name.startsWith("lambda$") || name.matches(".*(\\$lambda|_aroundBody).*"))
                .isPresent();
    }

    /** A name that a method shares with its overloads and their lambdas. */
    public String family() {
        return AcceptLine.ownerOf(AcceptLine.nameOf(className, method));
    }

    public MethodKey key() {
        return new MethodKey(className, method.orElse(""), descriptor.orElse(""));
    }
}
