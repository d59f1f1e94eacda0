package dev.postage.report.code.classes;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Replaces the names of some classes, and of the classes nested in them.
 *
 * @param replacements by binary name
 */
public record ClassNames(Map<String, String> replacements) {
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;<:(]++)(?=[;<])");

    /** Starts the name of the table that javac makes for a switch over an enum. */
    private static final String SWITCH_MAP = "$SwitchMap$";

    /** The replacements that undo these. */
    public ClassNames reversed() {
        return new ClassNames(
                replacements.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey)));
    }

    /** A binary name, which {@code #member} may follow. */
    public String of(String name) {
        for (int end = name.length();
                end > 0;
                end = Math.max(name.lastIndexOf('$', end - 1), name.lastIndexOf('#', end - 1))) {
            String replacement = replacements.get(name.substring(0, end));
            if (replacement != null) {
                return replacement + name.substring(end);
            }
        }
        return name;
    }

    /** A descriptor with the names replaced. */
    public String inDescriptor(String descriptor) {
        return IN_DESCRIPTOR
                .matcher(descriptor)
                .replaceAll(type -> Matcher.quoteReplacement("L" + ofInternal(type.group(1))));
    }

    /** Renames the classes that a class refers to, also in strings that hold nothing but a class's full name. */
    public CompiledClass in(CompiledClass type) {
        return replacements.isEmpty() ? type : type.replacedBy(parse(type, ClassReader.SKIP_FRAMES));
    }

    /**
     * Returns the renamed class as a tree that the caller may change, read with these options of {@link ClassReader}.
     */
    public ClassNode parse(CompiledClass type, int options) {
        ClassNode renamed = new ClassNode();
        new ClassReader(type.bytes()) {
            @Override
            public String readUTF8(int offset, char[] buffer) {
                String text = super.readUTF8(offset, buffer);
                return text == null ? null : inConstant(text);
            }
        }.accept(renamed, options);
        // ASM reads these without readUTF8
        renamed.methods.stream()
                .filter(method -> method.signature != null)
                .forEach(method -> method.signature = inDescriptor(method.signature));
        renamed.innerClasses.stream()
                .filter(inner -> inner.outerName != null && inner.name.startsWith(inner.outerName + "$"))
                .forEach(inner -> inner.innerName = inner.name.substring(inner.outerName.length() + 1));
        return renamed;
    }

    private String inConstant(String text) {
        if (text.startsWith(SWITCH_MAP)) {
            return SWITCH_MAP + ofFlattened(text.substring(SWITCH_MAP.length()));
        }
        if (text.contains(";")) {
            return inDescriptor(text);
        }
        return text.contains(".") ? of(text) : ofInternal(text);
    }

    private String ofInternal(String name) {
        return name.contains(".") ? name : of(name.replace('/', '.')).replace('.', '/');
    }

    /** A name with dollar signs in place of its dots. */
    private String ofFlattened(String flat) {
        String name = flat;
        while (of(name).equals(name) && name.contains("$")) {
            name = name.replaceFirst("\\$", ".");
        }
        return of(name).replace('.', '$');
    }
}
