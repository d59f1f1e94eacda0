package dev.postage.agent;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.collect.CoverageLog;
import dev.postage.agent.determinism.ConstantPatcher;
import dev.postage.agent.instrument.AgentLaunchVisitor;
import dev.postage.agent.instrument.ClassFileHeader;
import dev.postage.agent.instrument.ClassFilter;
import dev.postage.agent.instrument.ClassInstrumenter;
import dev.postage.agent.instrument.ClassMetrics;
import dev.postage.agent.instrument.ExtraMetric;
import dev.postage.agent.instrument.InstrumentationException;
import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.library.LibraryCheck;
import dev.postage.agent.sites.SiteRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Optional;

/** Weaves each class the VM loads. Never breaks the program: whatever goes wrong, the class keeps its bytes and is listed. */
final class CountingTransformer implements ClassFileTransformer {
    /** Values in annotations are boxed. */
    private static final String[] BOXES = {
        "java.lang.Byte$ByteCache",
        "java.lang.Short$ShortCache",
        "java.lang.Character$CharacterCache",
        "java.lang.Integer$IntegerCache",
        "java.lang.Long$LongCache"
    };

    private final ClassFilter filter;
    private final ConstantPatcher patcher;
    private final ClassInstrumenter instrumenter;
    private final InstrumentedClassCache cache;
    private final SiteRegistry registry;
    private final CoverageLog coverage;
    private final List<ExtraMetric> metrics;
    private final LibraryCheck libraries;

    CountingTransformer(
            ClassFilter filter,
            ConstantPatcher patcher,
            ClassInstrumenter instrumenter,
            InstrumentedClassCache cache,
            SiteRegistry registry,
            CoverageLog coverage,
            List<ExtraMetric> metrics,
            LibraryCheck libraries) {
        this.filter = filter;
        this.patcher = patcher;
        this.instrumenter = instrumenter;
        this.cache = cache;
        this.registry = registry;
        this.coverage = coverage;
        this.metrics = metrics;
        this.libraries = libraries;
    }

    @Override
    public byte[] transform(
            Module module,
            ClassLoader loader,
            String className,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] classFile) {
        PostageThread state = PostageThreads.mute();
        try {
            return instrument(className, Optional.ofNullable(loader), classFile);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** A class may be defined without its name being said. */
    private byte[] instrument(String className, Optional<ClassLoader> loader, byte[] classFile) {
        try {
            String name = className == null ? ClassFileHeader.name(classFile) : className;
            return instrument(name, loader, classFile, false);
        } catch (InstrumentationException e) {
            coverage.failed("(a class defined without a name)", e.getMessage());
            return null;
        }
    }

    /**
     * Weaves a class of the agent and throws the result away, and loads what only odd classes would make the weaver load.
     *
     * @throws IOException when the class file cannot be read from the agent's jar
     */
    void warmUp() throws IOException, ClassNotFoundException {
        for (String cache : BOXES) {
            Class.forName(cache, false, null);
        }
        try (InputStream in = CountingTransformer.class.getResourceAsStream("CountingTransformer.class")) {
            if (in == null) {
                throw new IOException("CountingTransformer.class is missing from the agent's jar");
            }
            instrumenter.instrument(in.readAllBytes());
        }
    }

    /** Accounts for a loaded class without being shown its bytes, which takes the VM long; false when it has to be shown. */
    boolean accountsFor(Class<?> loaded) {
        if (coverage.knows(loaded.getName())) {
            return true;
        }
        String className = loaded.getName().replace('.', '/');
        if (ClassFilter.isOwn(className)) {
            // no lambda here: it would be a hidden class that nobody has seen
            coverage.excluded(loaded.getName(), filter.excluded(className).orElseThrow());
        }
        return coverage.knows(loaded.getName());
    }

    /** The woven class, or null when it keeps its bytes. */
    byte[] instrument(String className, Optional<ClassLoader> loader, byte[] classFile, boolean hidden) {
        if (hidden) {
            coverage.hiddenSeen();
        }
        Optional<String> excluded = filter.excluded(className);
        String name = className.replace('/', '.');
        if (excluded.isPresent()) {
            coverage.excluded(name, excluded.get());
            showToMetrics(className, classFile);
            return AgentLaunchVisitor.concerns(className)
                    ? AgentLaunchVisitor.reported(classFile)
                    : uncounted(className, classFile);
        }
        try {
            InstrumentedClass instrumented = fromCacheOrInstrument(className, classFile);
            libraries.inspect(className, classFile);
            int number = registry.add(instrumented.sites(), loader);
            PostagePages.reserve(number, instrumented.extent().slots());
            coverage.counted(name, instrumented.extent().methods(), hidden, instrumented.tooLarge());
            return instrumented.withClassNumber(number);
        } catch (InstrumentationException e) {
            coverage.failed(name, e.getMessage());
            return null;
        } catch (RuntimeException | Error e) {
            // also when stack or heap are at their end: the program goes on, and so does the count of the rest
            coverage.failed(name, "it could not be woven: " + e);
            return null;
        }
    }

    private InstrumentedClass fromCacheOrInstrument(String className, byte[] classFile) {
        ClassMetrics extra = ClassMetrics.of(metrics, className, classFile);
        byte[] key = extra.cacheKey(classFile);
        InstrumentedClass instrumented = cache.find(key).orElse(null);
        if (instrumented == null) {
            instrumented = instrumenter.instrument(patcher.patch(className, classFile), extra);
            cache.put(key, instrumented);
        }
        extra.instrumented(instrumented.sites());
        return instrumented;
    }

    /** A metric has to know about an excluded class in order to report that it could not count there. */
    private void showToMetrics(String className, byte[] classFile) {
        try {
            if (!ClassFilter.isOwn(className)) {
                var unused = ClassMetrics.of(metrics, className, classFile);
            }
        } catch (InstrumentationException e) {
            coverage.failed(className.replace('/', '.'), e.getMessage());
        }
    }

    /** The class with what is fixed in it and no more, or null when that is nothing. */
    private byte[] uncounted(String className, byte[] classFile) {
        try {
            byte[] patched = patcher.patch(className, classFile);
            if (filter.excludedByUser(className)) {
                patched = instrumenter.withoutCounting(patched);
            }
            return patched == classFile ? null : patched;
        } catch (RuntimeException | LinkageError e) {
            return null;
        }
    }
}
