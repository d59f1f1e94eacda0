package dev.postage.agent;

import dev.postage.agent.boot.PostageAddresses;
import dev.postage.agent.boot.PostageClock;
import dev.postage.agent.boot.PostageCounters;
import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageDirectMemory;
import dev.postage.agent.boot.PostageFastPath;
import dev.postage.agent.boot.PostageHandlers;
import dev.postage.agent.boot.PostageHotSlots;
import dev.postage.agent.boot.PostageInside;
import dev.postage.agent.boot.PostageJdkHooks;
import dev.postage.agent.boot.PostageLoopFinder;
import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.boot.PostagePathTracker;
import dev.postage.agent.boot.PostageReads;
import dev.postage.agent.boot.PostageRequests;
import dev.postage.agent.boot.PostageSeeds;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageUncounted;
import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.cache.StartupClasses;
import dev.postage.agent.cache.StartupJarWriter;
import dev.postage.agent.collect.ExitWriter;
import dev.postage.agent.collect.HandlerRows;
import dev.postage.agent.collect.HookRunner;
import dev.postage.agent.collect.InnerHandlers;
import dev.postage.agent.collect.InvocationCosts;
import dev.postage.agent.collect.LiveSnapshots;
import dev.postage.agent.collect.ReadPaths;
import dev.postage.agent.collect.RequestCosts;
import dev.postage.agent.collect.RunningTests;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.process.AllocatedBytes;
import dev.postage.agent.collect.process.Fingerprint;
import dev.postage.agent.collect.process.VmLayout;
import dev.postage.agent.collect.snapshot.SnapshotRecorder;
import dev.postage.agent.collect.snapshot.TaskWait;
import dev.postage.agent.determinism.ClassLoadingLocks;
import dev.postage.agent.determinism.ConstantPatcher;
import dev.postage.agent.determinism.ContentionClasses;
import dev.postage.agent.heap.LiveMemoryRecorder;
import dev.postage.agent.instrument.ClassFilter;
import dev.postage.agent.instrument.ClassInstrumenter;
import dev.postage.agent.instrument.OversizedMethods;
import dev.postage.agent.instrument.lines.LineClasses;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.instrument.plan.TestMethods;
import dev.postage.agent.library.JdkRelease;
import dev.postage.agent.library.LibraryCheck;
import dev.postage.agent.library.SeedVisitor;
import dev.postage.agent.library.handler.WatchedCode;
import dev.postage.agent.library.request.Hooks;
import dev.postage.agent.options.AgentOptions;
import dev.postage.agent.options.CountingUnitDetector;
import dev.postage.agent.probe.Probes;
import dev.postage.agent.probe.sql.StatementRegistry;
import dev.postage.agent.repeats.RepeatWatcher;
import dev.postage.agent.runtime.AgentHooks;
import dev.postage.agent.runtime.CountingTransformer;
import dev.postage.agent.runtime.JacocoHook;
import dev.postage.agent.runtime.MessageMeter;
import dev.postage.agent.runtime.RuntimeTypeRegistry;
import dev.postage.agent.runtime.SeedTransformer;
import dev.postage.agent.runtime.SharedJvm;
import dev.postage.agent.runtime.ShutdownHook;
import dev.postage.agent.runtime.TimeoutTransformer;
import dev.postage.agent.sites.SiteRegistry;
import dev.postage.agent.startup.AgentClassGuard;
import dev.postage.agent.startup.AgentCompilation;
import dev.postage.agent.startup.BootClasses;
import dev.postage.agent.startup.ClassCaches;
import dev.postage.agent.startup.FindOpsLambdas;
import dev.postage.agent.startup.FixedDateGuard;
import dev.postage.agent.startup.FreshSeeds;
import dev.postage.agent.startup.IdentityHashCodes;
import dev.postage.agent.startup.LambdaForms;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.ref.SoftReference;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;

/**
 * Creates the parts of the agent, instruments the classes that are already loaded, and starts counting. The
 * {@linkplain BootClasses boot classes} must be defined first.
 */
final class AgentInstaller {
    /**
     * The last of the JDK's ten shutdown slots: after the console (0), application hooks (1) and delete-on-exit (2).
     */
    private static final int SHUTDOWN_SLOT = 9;

    /** What the fingerprint lists as fixed when the virtual clock is on. */
    private static final String TIMED = "clock,thread-locals";

    private AgentInstaller() {}

    static void start(AgentOptions options, Instrumentation instrumentation, AgentClassGuard guard)
            throws ReflectiveOperationException, IOException {
        PostageTree.on = options.tree();
        PostagePathTracker.startsAtRows = options.separateRows() && !options.treeOfBackground();
        PostagePathTracker.keepsLoops = options.treeOfBackground() || options.iterations() > 0;
        PostageTree.warmUp = options.warmUp();
        // without a delivery point, the planned messages are taken for calls of the inside methods
        boolean countsCalls =
                options.deliveries().isEmpty() && !options.inside().isEmpty();
        if (!options.inside().isEmpty()) {
            PostageInside.enable(options.pinned(), countsCalls && options.retained() ? options.expected() : 0);
        }
        PostageUncounted.on = options.pinned();
        PostageClock.on = options.timed();
        PostageDirectMemory.on = options.retained();
        PostageJdkHooks.notesQueues = options.retained();
        PostageCounters.skipsSections = !options.workUnderLocks();
        CountingUnit unit = CountingUnitDetector.of(options);
        PostageThreads.byId = unit == CountingUnit.OUTSIDE_INTRINSICS;
        VmLayout.measure(instrumentation);
        PostageAddresses.clockOffset = collectorClockOffset();
        if (options.layout(unit) == CounterLayout.BUFFERS) {
            PostageHotSlots.enable();
            if (options.methods().isPresent()) {
                PostageMethodCosts.enable(options.byLine());
                PostageFastPath.off =
                        System.getProperty("postage.test.fastPath", "").equals("off");
            }
        }
        if (PostageMethodCosts.on
                ? options.byLine() || !options.methods().orElseThrow().isEmpty()
                : !options.lines().isEmpty() && !options.requestThreads()) {
            RepeatWatcher.install();
        }
        AllocatedBytes allocated = new AllocatedBytes();
        OversizedMethods oversized = new OversizedMethods();
        List<Probe> probes = new ArrayList<>(Probes.all());
        probes.add(oversized);
        probes.add(Probes.jdkCheck(JdkRelease.running(), unit == CountingUnit.OUTSIDE_INTRINSICS));
        SiteRegistry registry = new SiteRegistry(Probes.numbered(probes, options.metrics()));
        Probes.registerItemsIn(registry);
        if (PostageMethodCosts.on) {
            PostageReads.recorder = new ReadPaths(registry);
        }
        CoverageLog coverage = new CoverageLog();
        SnapshotRecorder recorder = new SnapshotRecorder(allocated, options.treeOfDeliveries());
        LiveMemoryRecorder memory = new LiveMemoryRecorder(
                instrumentation,
                options.retained(),
                options.dumps(),
                countsCalls ? 0 : options.expected(),
                List.of(BootClasses.names()),
                guard);

        boolean splitsRows = options.requests() && options.separateRows() && !options.pinned();
        WatchedCode watched = new WatchedCode(splitsRows, options.own());
        ClassOrigins origins = new ClassOrigins(watched, options.scaffolding());
        InvocationCosts invocationCosts =
                new InvocationCosts(instrumentation, registry, coverage, origins, options.skipsFailures());
        if (options.progress().isPresent()) {
            invocationCosts.showProgress(new RunningTests(options.progress().get()));
        }
        if (options.separateRows() && !options.pinned() && unit == CountingUnit.OUTSIDE_INTRINSICS) {
            AgentCompilation.limitToFirstCompiler(instrumentation, options.out());
        }
        LibraryCheck libraries = new LibraryCheck(options.pinned());

        PostageRequests.splitsRows = splitsRows;
        PostageHandlers.starting = options.requestThreads();
        Optional<Hooks> hooks =
                options.requests() ? Optional.of(new Hooks(options.requestThreads(), libraries)) : Optional.empty();
        LiveSnapshots snapshots = new LiveSnapshots(
                options.out(), options.snapshotSeconds(), !options.tests().isEmpty());
        if (hooks.isPresent()) {
            RequestCosts requests = invocationCosts.trackRequests(recorder, options.requestThreads(), snapshots);
            Optional<HandlerRows> handlers = options.own().isPresent()
                    ? Optional.of(new HandlerRows(requests, options.own().get(), options.requestThreads()))
                    : Optional.empty();
            PostageRequests.track(new HookRunner(
                    hooks.get(),
                    requests,
                    handlers,
                    new InnerHandlers(watched, registry, origins),
                    invocationCosts,
                    libraries,
                    coverage));
        }
        DeliveryPoints deliveries = new DeliveryPoints(
                options.deliveries(),
                options.inside(),
                new TestMethods(options.separateRows(), options.tests()),
                hooks,
                options.own(),
                watched);
        deliveries.lookForLoopsIn(options.messages().loopClasses());
        ClassInstrumenter instrumenter = new ClassInstrumenter(
                deliveries, unit, options.layout(unit), options.timed(), options.tracksContacts(), probes);
        ConstantPatcher patcher = options.pinned() ? ConstantPatcher.on() : ConstantPatcher.off();
        InstrumentedClassCache cache = ClassCaches.open(options, unit);

        StartupClasses startup =
                new StartupClasses(options.mayDeliverInJdk() ? options.cacheKey(unit) : options.jdkCacheKey(unit));
        Optional<StartupJarWriter> startupWriter = options.startupJar().isPresent()
                ? Optional.of(new StartupJarWriter(options.startupJar().get(), options.cacheKey(unit)))
                : Optional.empty();
        CountingTransformer transformer = new CountingTransformer(
                new ClassFilter(options.excluded()),
                patcher,
                instrumenter,
                cache,
                registry,
                coverage,
                options.metrics(),
                libraries,
                oversized,
                new LineClasses(options.lines(), options.methods().orElse(Set.of()), options.byLine()),
                options.separateRows() ? Optional.of(origins) : Optional.empty(),
                startup,
                startupWriter);
        List<String> jacoco = JacocoHook.arguments(VM.getRuntimeArguments());
        ExitWriter exit = new ExitWriter(
                instrumentation,
                options.out(),
                options.threads(),
                new Fingerprint(instrumentation, pinned(patcher, options), unit.word(), libraries, jacoco),
                registry,
                coverage,
                recorder,
                memory,
                invocationCosts);
        SnapshotRecorder.tryOut(allocated);
        PostageDeliveries.expected = options.expected();
        PostageDeliveries.separateRows = options.separateRows();
        // per-test costs need no snapshots, which are slow with many threads; take them only if deliveries were asked
        // for
        PostageDeliveries.takesSnapshots = !options.separateRows()
                || options.expected() > 0
                || (!options.deliveries().isEmpty() && !options.requestThreads());
        PostageJdkHooks.enlargesDefaultStack = options.separateRows() && !options.pinned() && !setsStackSize();
        PostageJdkHooks.notesFiles = options.separateRows() && !options.pinned();
        PostageJdkHooks.sortsMethods = options.pinned();
        PostageThreads.use(new AgentHooks(
                instrumentation,
                allocated,
                recorder,
                memory,
                invocationCosts,
                origins.resources,
                transformer,
                coverage,
                new RuntimeTypeRegistry(registry),
                new StatementRegistry(registry),
                FixedDateGuard.contacts(options),
                new SharedJvm(instrumentation, deliveries, recorder, exit, cache)));
        if (options.pinned()) {
            ContentionClasses.initialise();
            ClassLoadingLocks.enlarge();
            InstrumentedClassCache.warmUp(AgentClassGuard.file());
        }
        if (!jacoco.isEmpty()) {
            JacocoHook.install(instrumentation);
        }
        LoadedClasses.instrument(instrumentation, transformer, coverage, startup, jacoco);
        LambdaForms.regenerate(instrumentation);
        FindOpsLambdas.recreate();
        if (options.longTimeouts()) {
            instrumentation.addTransformer(new TimeoutTransformer(), true);
        }
        if (options.fixedSeeds()) {
            PostageSeeds.on = true;
            // a transformer cannot load its own classes while the JVM defines another
            Class.forName(SeedVisitor.class.getName());
            instrumentation.addTransformer(new SeedTransformer(), true);
            LoadedClasses.retransform(instrumentation, List.of(Random.class, ThreadLocalRandom.class));
        }
        if (options.held()) {
            awaitTurn();
        }
        if (options.messages().peak().isPresent()) {
            BootClasses.open(instrumentation, Object.class, "java.lang.ref");
        }
        MessageMeter messages = new MessageMeter(options, instrumentation, registry, coverage, threads());
        atExit(new ShutdownHook(exit, cache, startupWriter, libraries, messages));
        for (int i = 0; i < options.metrics().size(); i++) {
            options.metrics().get(i).start();
        }
        PostageThreads.warmUp();
        // initialising these at a mark would use up the program's hash codes
        Class.forName(TaskWait.class.getName());
        if (PostageInside.watchesOthers) {
            Class.forName(Thread.State.class.getName());
        }
        Thread[] threads = threads();
        if (options.pinned()) {
            FreshSeeds.applyIfAsked();
            IdentityHashCodes.skipToRoundNumber();
        }
        if (options.timed()) {
            PostageClock.begin();
        }
        FixedDateGuard.begin(options);
        PostageLoopFinder.snapshotAfter(
                options.iterations() / 2,
                options.lastSnapshotIteration(),
                options.messages().loop());
        PostageThreads.begin(threads, allocated.of(threads));
        snapshots.begin(exit);
    }

    /** Postage starts a JVM while the previous run is still going, and writes a byte when that has ended. */
    private static void awaitTurn() throws IOException {
        if (System.in.read() < 0) {
            throw new IOException("with hold=on it waits for a byte on standard input, which was closed");
        }
    }

    /** HotSpot's collectors move objects only in pauses, except for these two. */
    private static long collectorClockOffset() throws NoSuchFieldException {
        String flags = String.join(" ", VM.getRuntimeArguments());
        boolean inPauses = System.getProperty("java.vm.name", "").endsWith("Server VM")
                && !flags.contains("+UseZGC")
                && !flags.contains("+UseShenandoahGC");
        return inPauses ? Unsafe.getUnsafe().staticFieldOffset(SoftReference.class.getDeclaredField("clock")) : 0;
    }

    private static boolean setsStackSize() {
        for (String argument : VM.getRuntimeArguments()) {
            if (argument.startsWith("-Xss") || argument.startsWith("-XX:ThreadStackSize=")) {
                return true;
            }
        }
        return false;
    }

    /** Lists the fixed sources of nondeterminism, separated by commas. */
    private static String pinned(ConstantPatcher patcher, AgentOptions options) {
        return options.timed() ? patcher.names().concat(",").concat(TIMED) : patcher.names();
    }

    private static void atExit(Runnable exit) throws ReflectiveOperationException {
        Method add =
                Class.forName("java.lang.Shutdown").getDeclaredMethod("add", int.class, boolean.class, Runnable.class);
        add.setAccessible(true);
        add.invoke(null, SHUTDOWN_SLOT, true, exit);
    }

    private static Thread[] threads() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        Thread[] found = new Thread[group.activeCount() + 64];
        int number = group.enumerate(found, true);
        Thread[] exact = new Thread[number];
        System.arraycopy(found, 0, exact, 0, number);
        return exact;
    }
}
