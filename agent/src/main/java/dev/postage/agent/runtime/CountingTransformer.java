package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageRepeats;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.boot.PostageUncounted;
import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.cache.StartupClasses;
import dev.postage.agent.cache.StartupJarWriter;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.totals.MethodMeters;
import dev.postage.agent.determinism.ConstantPatcher;
import dev.postage.agent.instrument.ClassFilter;
import dev.postage.agent.instrument.ClassInstrumenter;
import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.instrument.OversizedMethods;
import dev.postage.agent.instrument.classfile.ClassFileHeader;
import dev.postage.agent.instrument.classfile.InstrumentationException;
import dev.postage.agent.instrument.lines.LineClasses;
import dev.postage.agent.instrument.metric.ClassMetrics;
import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.plan.Detail;
import dev.postage.agent.instrument.rewrite.AgentLaunchVisitor;
import dev.postage.agent.instrument.rewrite.UncountedCodeTracer;
import dev.postage.agent.instrument.rewrite.UncountedPassTracer;
import dev.postage.agent.library.LibraryCheck;
import dev.postage.agent.library.Scaffolding;
import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.repeats.FieldLayouts;
import dev.postage.agent.sites.SiteRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Optional;

/**
 * Instruments each class that the JVM loads. It never breaks the program: if anything goes wrong, the class keeps its
 * original code and is reported as not counted.
 */
public final class CountingTransformer implements ClassFileTransformer {
    /** Reading an annotation boxes its values, which loads these classes. */
    private static final String[] BOXES = {
        "java.lang.Byte$ByteCache",
        "java.lang.Short$ShortCache",
        "java.lang.Character$CharacterCache",
        "java.lang.Integer$IntegerCache",
        "java.lang.Long$LongCache"
    };

    private enum Source {
        ORDINARY,
        HIDDEN,
        /** A class of {@code java.base} that is being retransformed. */
        STARTUP,

        /** A class outside the JDK that another agent is retransforming, usually to mock it. */
        RETRANSFORMED
    }

    private final ClassFilter filter;
    private final ConstantPatcher patcher;
    private final ClassInstrumenter instrumenter;
    private final InstrumentedClassCache cache;
    private final SiteRegistry registry;
    private final CoverageLog coverage;
    private final List<ExtraMetric> metrics;
    private final LibraryCheck libraries;
    private final OversizedMethods oversized;
    private final LineClasses lines;
    private final Optional<ClassOrigins> origins;
    private final StartupClasses startup;
    private final Optional<StartupJarWriter> startupWriter;

    /**
     * @param registry must be empty, because the startup classes have the first numbers
     * @param origins empty unless tests are counted separately
     */
    public CountingTransformer(
            ClassFilter filter,
            ConstantPatcher patcher,
            ClassInstrumenter instrumenter,
            InstrumentedClassCache cache,
            SiteRegistry registry,
            CoverageLog coverage,
            List<ExtraMetric> metrics,
            LibraryCheck libraries,
            OversizedMethods oversized,
            LineClasses lines,
            Optional<ClassOrigins> origins,
            StartupClasses startup,
            Optional<StartupJarWriter> startupWriter) {
        this.filter = filter;
        this.patcher = patcher;
        this.instrumenter = instrumenter;
        this.cache = cache;
        this.registry = registry;
        this.coverage = coverage;
        this.metrics = metrics;
        this.libraries = libraries;
        this.oversized = oversized;
        this.lines = lines;
        this.origins = origins;
        this.startup = startup;
        this.startupWriter = startupWriter;
        for (InstrumentedClass type : startup.all()) {
            reserve(registry.add(type.sites(), Optional.empty()), type, false);
        }
    }

    private static void reserve(int number, InstrumentedClass type, boolean byCall) {
        PostagePages.reserve(number, type.extent().slots());
        if (PostageMethodCosts.on) {
            MethodMeters.describe(number, type.sites().sites(), byCall);
        }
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
            byte[] original = loader == null ? startup.original(className, classFile) : classFile;
            Source source = redefined != null && module == Object.class.getModule()
                    ? Source.STARTUP
                    : redefined != null && loader != null ? Source.RETRANSFORMED : Source.ORDINARY;
            byte[] instrumented = instrumentNamed(className, Optional.ofNullable(loader), domain, original, source);
            return instrumented == null && original != classFile ? original : instrumented;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Instruments a class, and reads its name from the class file if it was defined without one. */
    private byte[] instrumentNamed(
            String className, Optional<ClassLoader> loader, ProtectionDomain domain, byte[] classFile, Source source) {
        try {
            String name = className == null ? ClassFileHeader.name(classFile) : className;
            return instrument(name, loader, domain, classFile, source);
        } catch (InstrumentationException e) {
            coverage.failed("(a class defined without a name)", e.getMessage());
            return null;
        }
    }

    /**
     * Instruments one of the agent's own classes and discards the result, in order to load the classes that
     * instrumenting needs.
     *
     * @throws IOException if the class file can't be read from the agent's jar
     */
    public void warmUp() throws IOException, ClassNotFoundException {
        for (String cache : BOXES) {
            Class.forName(cache, false, null);
        }
        ClassInstrumenter.initializeRarelyUsed();
        ConstantPatcher.initializeRarelyUsed();
        lines.prepare();
        if (PostageMethodCosts.on) {
            Class.forName(Scaffolding.class.getName());
        }
        Class.forName(Source.class.getName());
        Class.forName(HandlerNames.class.getName());
        try (InputStream in = CountingTransformer.class.getResourceAsStream("CountingTransformer.class")) {
            if (in == null) {
                throw new IOException("CountingTransformer.class is missing from the agent's jar");
            }
            instrumenter.instrument(in.readAllBytes());
        }
    }

    /** Whether a loaded class needs no retransformation, which is slow. Records the agent's own classes as excluded. */
    public boolean accountsFor(Class<?> loaded) {
        if (coverage.knows(loaded.getName())) {
            return true;
        }
        String className = loaded.getName().replace('.', '/');
        if (ClassFilter.isOwn(className)) {
            // no lambda here: it would be a hidden class that is defined before the agent can see it
            coverage.excluded(loaded.getName(), filter.excluded(className).orElseThrow());
        }
        return coverage.knows(loaded.getName());
    }

    /**
     * Records a startup class as counted, unless this run's options need it instrumented differently. This may load classes that
     * {@link #transform} needs, so the transformer must not be installed yet.
     */
    public void adopt(Class<?> loaded) {
        String className = loaded.getName().replace('.', '/');
        InstrumentedClass type = startup.find(className).orElse(null);
        if (type == null
                || filter.excluded(className).isPresent()
                || lines.contains(className)
                || (!metrics.isEmpty()
                        && ClassMetrics.of(metrics, className, startup.original(className)) != ClassMetrics.NONE)) {
            return;
        }
        // Retransforming would link the class, which takes an identity hash code. It must not take one of the program's
        // later.
        var unused = System.identityHashCode(loaded);
        instrumenter.inspect(className, type.classFile());
        oversized.add(loaded.getName(), type);
        coverage.counted(loaded.getName(), type.extent().methods(), false, type.tooLarge());
    }

    /** Returns the instrumented class, or null to leave it unchanged. */
    byte[] instrumentHidden(String className, Optional<ClassLoader> loader, byte[] classFile) {
        coverage.hiddenSeen();
        return instrument(className, loader, null, classFile, Source.HIDDEN);
    }

    /** @param domain null for hidden classes and those of the bootstrap loader */
    private byte[] instrument(
            String className, Optional<ClassLoader> loader, ProtectionDomain domain, byte[] classFile, Source source) {
        Optional<String> excluded = filter.excluded(className);
        String name = className.replace('/', '.');
        if (excluded.isPresent()) {
            coverage.excluded(name, excluded.get());
            showToMetrics(className, classFile);
            showToProbes(className, classFile);
            return AgentLaunchVisitor.concerns(className)
                    ? AgentLaunchVisitor.reported(classFile)
                    : uncounted(className, classFile);
        }
        try {
            Detail detail = detailOf(className, domain, classFile, source);
            InstrumentedClass instrumented = fromCacheOrInstrument(className, domain, classFile, detail);
            if (source == Source.STARTUP && startupWriter.isPresent()) {
                startupWriter.get().add(className, classFile, instrumented);
            }
            if (PostageRepeats.first != null && loader.isPresent() && source != Source.HIDDEN) {
                FieldLayouts.add(name, loader.get(), classFile);
            }
            oversized.add(name, instrumented);
            libraries.inspect(className, classFile);
            int number = registry.add(instrumented.sites(), loader);
            if (domain != null && origins.isPresent()) {
                origins.get().add(number, className, domain);
            } else if (loader.isPresent() && origins.isPresent() && HandlerNames.isLambda(className)) {
                origins.get().addLambda(number, classFile);
            }
            reserve(number, instrumented, detail == Detail.CALLS);
            coverage.counted(name, instrumented.extent().methods(), source == Source.HIDDEN, instrumented.tooLarge());
            byte[] counting = instrumented.withClassNumber(number);
            return instrumented.tooLarge().isEmpty()
                    ? counting
                    : traced(name, counting, instrumented.tooLarge()).orElse(counting);
        } catch (InstrumentationException e) {
            coverage.failed(name, e.getMessage());
        } catch (RuntimeException | Error e) {
            // includes stack overflow and out of memory: the program continues, and other classes are still counted
            coverage.failed(name, "it could not be instrumented:  " + e);
        }
        return traced(name, classFile, List.of()).orElse(null);
    }

    /**
     * Makes the given methods, or the whole class if there are none, report who runs them and when. Returns empty if
     * the class is unchanged.
     */
    private Optional<byte[]> traced(String name, byte[] classFile, List<String> methods) {
        Optional<byte[]> traced = origins.isEmpty() ? Optional.empty() : UncountedCodeTracer.trace(classFile, methods);
        if (traced.isPresent()) {
            coverage.traced(name, methods);
        }
        if (!PostageUncounted.on) {
            return traced;
        }
        for (String method : methods.isEmpty() ? List.of("") : methods) {
            int number = PostageUncounted.number(method.isEmpty() ? name : name + "#" + method);
            Optional<byte[]> watched = UncountedPassTracer.trace(traced.orElse(classFile), method, number);
            if (watched.isPresent()) {
                traced = watched;
            } else {
                PostageUncounted.cannotWatch(number);
            }
        }
        return traced;
    }

    private Detail detailOf(String className, ProtectionDomain domain, byte[] classFile, Source source) {
        if (!PostageMethodCosts.on) {
            return lines.detailOf(className, classFile, false);
        }
        if (Scaffolding.isEntry(className)) {
            return Detail.SCAFFOLDING;
        }
        if (ClassOrigins.isTestCode(className, domain)) {
            return Detail.TESTS;
        }
        if (origins.isPresent() && origins.get().isScaffolding(className, domain)) {
            return Detail.SCAFFOLDING;
        }
        boolean main = ClassOrigins.isMainCode(className, domain);
        boolean spied = source == Source.RETRANSFORMED && !Scaffolding.isTestTool(className);
        return !main && (spied || Scaffolding.implementsMainCode(className))
                ? Detail.PRODUCTION
                : lines.detailOf(className, classFile, main);
    }

    private InstrumentedClass fromCacheOrInstrument(
            String className, ProtectionDomain domain, byte[] original, Detail detail) {
        if (origins.isPresent()) {
            origins.get().loading(className, domain);
        }
        String deliveryPoints = instrumenter.inspect(className, original);
        byte[] classFile = origins.isEmpty() ? original : origins.get().withTestsMarked(original, domain);
        ClassMetrics extra = ClassMetrics.of(metrics, className, classFile);

        byte[] key = extra.cacheKey(
                classFile, detail == Detail.NONE ? deliveryPoints : deliveryPoints + " " + detail.name());
        InstrumentedClass instrumented = cache.find(key).orElse(null);
        if (instrumented == null) {
            long before = PostageThreads.allocatedBytes();
            instrumented = instrumenter.instrument(patcher.patch(className, classFile), extra, detail);
            cache.put(key, instrumented, PostageThreads.allocatedBytes() - before);
        }
        extra.instrumented(instrumented.sites());
        return instrumented;
    }

    /** Lets the metrics inspect an excluded class, so that they can report that they could not count in it. */
    private void showToMetrics(String className, byte[] classFile) {
        try {
            if (!ClassFilter.isOwn(className)) {
                var unused = ClassMetrics.of(metrics, className, classFile);
            }
        } catch (InstrumentationException e) {
            coverage.failed(className.replace('/', '.'), e.getMessage());
        }
    }

    /** Lets the probes inspect an excluded class, because counted code may still call its native methods. */
    private void showToProbes(String className, byte[] classFile) {
        try {
            if (!ClassFilter.isOwn(className)) {
                instrumenter.inspect(className, classFile);
            }
        } catch (InstrumentationException e) {
            // being unreadable may be the very reason why the user excluded it
            return;
        }
    }

    /** Gives an excluded class its fixed constants and the virtual clock; returns null if nothing changes. */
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
