package dev.postage.agent.traces;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Loads a plug-in anew in each unit, by each kind of loader in turn, and runs it. A sum says which
 * classes the loader was asked for.
 */
final class LoadersProgram {
    private static final String PLUG_IN = "dev.postage.agent.traces.PlugIn";

    private final Kind kind;
    private final byte[] code;

    /** The sum of the last thread; empty if it failed. */
    private OptionalLong total = OptionalLong.empty();

    private LoadersProgram(Kind kind) throws IOException {
        this.kind = kind;
        try (InputStream in = LoadersProgram.class.getResourceAsStream("PlugIn.class")) {
            this.code = in.readAllBytes();
        }
    }

    /** Arguments: the number of units for each kind, and how many of them come before the thread named after the kind. */
    public static void main(String[] arguments) throws Exception {
        int units = Integer.parseInt(arguments[0]);
        int early = Integer.parseInt(arguments[1]);
        for (Kind kind : Kind.values()) {
            LoadersProgram program = new LoadersProgram(kind);
            program.runOnThread("early", early);
            program.runOnThread(kind.name(), units - early);
        }
    }

    /** In the main thread an agent has left thread-local variables behind. */
    private void runOnThread(String name, int number) throws InterruptedException {
        Thread units = new Thread(() -> run(number), name);
        total = OptionalLong.empty();
        units.start();
        units.join();
        System.out.println(kind.name() + " " + total.orElseThrow());
    }

    private void run(int number) {
        long sum = 0;
        try {
            for (int i = 0; i < number; i++) {
                sum = 31 * sum + unit();
            }
            total = OptionalLong.of(sum);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private long unit() throws ReflectiveOperationException {
        List<String> asked = new ArrayList<>();
        ClassLoader loader = kind.loader(code, asked);
        Object plugIn = loader.loadClass(PLUG_IN).getDeclaredConstructor().newInstance();
        long sum = ((LongSupplier) plugIn).getAsLong();
        for (String name : asked) {
            sum = 31 * sum + name.hashCode();
        }
        return sum;
    }

    /** Ways in which real loaders find classes. */
    enum Kind {
        /** As most are: asks its parent, which here has no plug-in. */
        PARENT_FIRST {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new ParentFirst(code);
            }
        },
        /** As plug-ins of build tools and application servers. */
        OWN_FIRST {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new OwnFirst(code, asked);
            }
        },
        /** As OSGi: each package is wired to one place, and what is not wired is not there. */
        WIRED {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new Wired(code, asked);
            }
        },
        /** As web containers: the platform's, then its own, then the server's, each looked for in a cache before. */
        WEB {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new Web(code, asked);
            }
        },
        PARALLEL {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new Parallel(code);
            }
        },
        /** As a scripting engine that confines its scripts. */
        CONFINED {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new Confined(code, asked);
            }
        },
        URLS {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                URL here = LoadersProgram.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation();
                return new URLClassLoader(new URL[] {here}, ClassLoader.getPlatformClassLoader());
            }
        },
        /** A plug-in that loads one of its own. */
        NESTED {
            @Override
            ClassLoader loader(byte[] code, List<String> asked) {
                return new OwnFirst(new OwnFirst(code, asked), code, asked);
            }
        };

        abstract ClassLoader loader(byte[] code, List<String> asked);
    }

    /** Has one class. */
    private abstract static class Own extends ClassLoader {
        private final byte[] code;

        Own(ClassLoader parent, byte[] code) {
            super(parent);
            this.code = code;
        }

        Class<?> own() {
            return defineClass(PLUG_IN, code, 0, code.length);
        }

        Class<?> own(ProtectionDomain domain) {
            return defineClass(PLUG_IN, code, 0, code.length, domain);
        }
    }

    private static final class ParentFirst extends Own {
        ParentFirst(byte[] code) {
            super(ClassLoader.getPlatformClassLoader(), code);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!name.equals(PLUG_IN)) {
                throw new ClassNotFoundException(name);
            }
            return own();
        }
    }

    private static final class OwnFirst extends Own {
        private final List<String> asked;

        OwnFirst(byte[] code, List<String> asked) {
            this(LoadersProgram.class.getClassLoader(), code, asked);
        }

        OwnFirst(ClassLoader parent, byte[] code, List<String> asked) {
            super(parent, code);
            this.asked = asked;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            asked.add(name);
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                if (known != null) {
                    return known;
                }
                return name.equals(PLUG_IN) ? own() : super.loadClass(name, resolve);
            }
        }
    }

    private static final class Wired extends Own {
        private static final Map<String, ClassLoader> WIRES =
                Map.of("java.util.function", ClassLoader.getPlatformClassLoader());

        private final List<String> asked;

        Wired(byte[] code, List<String> asked) {
            super(null, code);
            this.asked = asked;
        }

        /** The very method that the VM calls. */
        @Override
        public Class<?> loadClass(String name) throws ClassNotFoundException {
            asked.add(name);
            if (name.equals(PLUG_IN)) {
                Class<?> known = findLoadedClass(name);
                return known == null ? own() : known;
            }
            if (name.equals("java.lang.Object") || name.equals("java.lang.Math")) {
                return Class.forName(name, false, null);
            }
            ClassLoader wired = WIRES.get(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
            if (wired == null) {
                throw new ClassNotFoundException(name + " is not wired");
            }
            return wired.loadClass(name);
        }
    }

    private static final class Web extends Own {
        private final Map<String, Class<?>> cache = new ConcurrentHashMap<>();
        private final List<String> asked;

        Web(byte[] code, List<String> asked) {
            super(LoadersProgram.class.getClassLoader(), code);
            this.asked = asked;
        }

        @Override
        public Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            asked.add(name);
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = cache.get(name);
                if (known == null) {
                    known = found(name);
                    cache.put(name, known);
                }
                return known;
            }
        }

        private Class<?> found(String name) throws ClassNotFoundException {
            try {
                return ClassLoader.getPlatformClassLoader().loadClass(name);
            } catch (ClassNotFoundException e) {
                return name.equals(PLUG_IN) ? own() : getParent().loadClass(name);
            }
        }
    }

    private static final class Parallel extends Own {
        static {
            registerAsParallelCapable();
        }

        Parallel(byte[] code) {
            super(ClassLoader.getPlatformClassLoader(), code);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (!name.equals(PLUG_IN)) {
                throw new ClassNotFoundException(name);
            }
            return own();
        }
    }

    private static final class Confined extends Own {
        private static final List<String> ALLOWED =
                List.of("java.lang.Object", "java.lang.Math", LongSupplier.class.getName());

        private final List<String> asked;

        Confined(byte[] code, List<String> asked) {
            super(LoadersProgram.class.getClassLoader(), code);
            this.asked = asked;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            asked.add(name);
            if (name.equals(PLUG_IN)) {
                return own(new ProtectionDomain(new CodeSource(null, (java.security.cert.Certificate[]) null), null));
            }
            if (!ALLOWED.contains(name)) {
                throw new SecurityException("a script may not use " + name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
