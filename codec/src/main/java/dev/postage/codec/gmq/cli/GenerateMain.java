package dev.postage.codec.gmq.cli;

import dev.postage.codec.gmq.idl.IdlException;
import dev.postage.codec.input.TextInput;
import java.io.IOException;
import java.util.List;

/**
 * {@code postage gmq generate} for builds that run a main class in their own JVM, as Maven's exec plugin does: it never
 * exits the JVM, and reports errors as exceptions, which fail the build.
 */
public final class GenerateMain {
    private GenerateMain() {}

    /**
     * Writes Java source files for the types of a schema.
     *
     * @param arguments {@code --idl FILE --package P -o DIR}, and optionally {@code --keep-unknown}
     * @throws IllegalArgumentException if the arguments are invalid, or two types would have the same name in Java
     * @throws IdlException if the schema is invalid
     * @throws IOException if a file cannot be read or written
     */
    public static void main(String[] arguments) throws IOException, IdlException {
        try {
            System.out.println("gmq: " + GenerateCommand.execute(List.of(arguments), TextInput::utf8));
        } catch (UsageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
