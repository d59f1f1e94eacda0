package dev.postage.agent.library.handler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Finds where a class creates its lambdas and the instances of its anonymous classes, and what becomes of each. */
final class CreationSites extends ClassVisitor {

    /** One such place. */
    static final class Site {
        /** The method in which it is written. */
        final String method;

        /** The variable or field that it is assigned to, or else the next method that is called; empty if there is none. */
        String use = "";

        /** The constant under which it is registered, in brackets; empty if there is none, or if keys are ignored. */
        private String key = "";

        private Site(String method) {
            this.method = method;
        }
    }

    /** By the name of a lambda's body, or the internal name of an anonymous class. */
    private final Map<String, Site> sites = new HashMap<>();

    private final List<Site> inOrder = new ArrayList<>();

    /** The internal name of the class around an anonymous or local one; otherwise null. */
    String outerClass;

    private final List<String> methods = new ArrayList<>();
    private final boolean withKeys;

    private CreationSites(boolean withKeys) {
        super(Opcodes.ASM9);
        this.withKeys = withKeys;
    }

    static CreationSites in(byte[] classFile, boolean withKeys) {
        CreationSites found = new CreationSites(withKeys);
        new ClassReader(classFile).accept(found, ClassReader.SKIP_FRAMES);
        return found;
    }

    /** Null if the class does not create it. */
    Site of(String created) {
        return sites.get(created);
    }

    /** The site's use, with a number if earlier ones in its method have the same. */
    String label(Site site) {
        int number = 1;
        for (Site other : inOrder.subList(0, inOrder.indexOf(site))) {
            number += other.method.equals(site.method) && other.use.equals(site.use) && other.key.equals(site.key)
                    ? 1
                    : 0;
        }
        String use = (site.use.isEmpty() ? "lambda" : site.use) + site.key;
        return number == 1 ? use : use + "-" + number;
    }

    boolean isOverloaded(String method) {
        return methods.indexOf(method) != methods.lastIndexOf(method);
    }

    static String simpleName(Type type) {
        String name = type.getClassName();
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    @Override
    public void visitOuterClass(String owner, String name, String descriptor) {
        outerClass = owner;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        if ((access & (Opcodes.ACC_BRIDGE | Opcodes.ACC_PRIVATE)) == 0) {
            methods.add(name);
        }
        return new Scanner(name);
    }

    private final class Scanner extends MethodVisitor {
        private final String method;

        /** The sites whose use is not known yet. */
        private final List<Site> open = new ArrayList<>();

        /** The sites whose objects have just been stored in a local variable, whose scope begins at the next label. */
        private final List<Site> stored = new ArrayList<>();

        private final Map<Label, List<Site>> byScope = new HashMap<>();
        private final Map<Site, Integer> variables = new HashMap<>();

        /** The last constant of the current statement. */
        private String key = "";

        Scanner(String method) {
            super(Opcodes.ASM9);
            this.method = method;
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (withKeys && value instanceof String text) {
                // anything but a path may be a secret, which 16 bits of its hash do not give away
                boolean path = text.startsWith("/") && text.indexOf(' ') < 0 && text.indexOf('?') < 0;
                key = "[" + (path ? text : Integer.toHexString(text.hashCode() & 0xffff)) + "]";
            } else if (withKeys && value instanceof Type type) {
                key = "[" + simpleName(type) + "]";
            }
        }

        @Override
        public void visitInsn(int opcode) {
            key = opcode == Opcodes.POP ? "" : key;
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (arguments.length > 1 && arguments[1] instanceof Handle body && HandlerNames.isBody(body.getName())) {
                creates(body.getName());
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            if (!name.equals("<init>")) {
                usedBy(name);
                key = descriptor.endsWith(")V") ? "" : key;
            } else if (HandlerNames.isAnonymous(owner)) {
                creates(owner);
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
                usedBy(name);
                key = "";
            } else if (name.equals("INSTANCE") && HandlerNames.isAnonymous(owner)) {
                // Kotlin's class for a lambda that captures nothing
                creates(owner);
            }
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            key = opcode >= Opcodes.ISTORE ? "" : key;
            if (opcode == Opcodes.ASTORE) {
                for (Site site : open) {
                    variables.put(site, variable);
                    stored.add(site);
                }
                open.clear();
            }
        }

        @Override
        public void visitLabel(Label label) {
            byScope.put(label, List.copyOf(stored));
            stored.clear();
        }

        @Override
        public void visitLocalVariable(String name, String type, String signature, Label start, Label end, int index) {
            for (Site site : byScope.getOrDefault(start, List.of())) {
                site.use = variables.get(site) == index ? name : site.use;
            }
        }

        private void creates(String created) {
            // a compiler may repeat code, as for each constructor
            if (!sites.containsKey(created)) {
                Site site = new Site(method);
                site.key = key;
                key = "";
                sites.put(created, site);
                inOrder.add(site);
                open.add(site);
            }
        }

        private void usedBy(String name) {
            for (Site site : open) {
                site.use = name;
            }
            open.clear();
        }
    }
}
