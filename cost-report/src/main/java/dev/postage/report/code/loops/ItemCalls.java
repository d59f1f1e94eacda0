package dev.postage.report.code.loops;

import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.probe.sql.SqlNormalizer;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.SourceNames;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Lists what the loops of a commit read and write for each item. The class files show the loops and the calls. Tests
 * add evidence of what a call does, and the calls that go through libraries.
 */
public final class ItemCalls {
    private final MainLoops loops;
    private final RecordedPathResolver recordedPaths;
    private final Set<String> readingCallees = new HashSet<>();
    private final Set<String> loopingCallees = new HashSet<>();
    private final List<ItemCall> all;

    /** @param paths the call paths that the tests of this commit have recorded */
    public ItemCalls(MainCode code, DataMappings mappings, Collection<ReadPath> paths) {
        this(code, mappings, paths, Optional.empty());
    }

    private ItemCalls(MainCode code, DataMappings mappings, Collection<ReadPath> paths, Optional<ItemCalls> tested) {
        this.loops = new MainLoops(code);
        this.recordedPaths = new RecordedPathResolver(loops);
        tested.ifPresent(other -> {
            readingCallees.addAll(other.readingCallees);
            loopingCallees.addAll(other.loopingCallees);
        });
        boolean usesData = !paths.isEmpty() || !readingCallees.isEmpty() || mayUseData(code, mappings);
        this.all = usesData ? search(mappings, paths) : List.of();
    }

    /** Whether the code may use a database or a server. This quick test avoids the search for most libraries. */
    public static boolean mayUseData(MainCode code, DataMappings mappings) {
        return !mappings.statements().isEmpty() || code.mentionsAny(LibraryApi.packages());
    }

    /** Each use once for each loop around it. Tested ones come first, and inner loops before outer ones. */
    public List<ItemCall> all() {
        return all;
    }

    /**
     * The uses in the class files of any commit, judged by that code alone and by what this commit's tests have shown
     * about libraries.
     */
    public List<ItemCall> allIn(MainCode code, DataMappings mappings) {
        return new ItemCalls(code, mappings, List.of(), Optional.of(this)).all;
    }

    /**
     * Leaves out each outer loop around the same read, which adds nothing until the inner one is fixed. Of the reads
     * that one call may lead to, it keeps the nearest.
     */
    public static List<ItemCall> innermost(List<ItemCall> calls) {
        Set<List<Object>> seen = new HashSet<>();
        List<ItemCall> first = calls.stream()
                .filter(call ->
                        seen.add(List.of(call.route().lines(), call.use().subject(), call.reads())))
                .toList();
        Set<List<Object>> doubted = new HashSet<>();
        return first.stream()
                .filter(call -> !containsInnerLoop(call, seen))
                .filter(call -> call.certain().equals(Answer.YES)
                        || doubted.add(List.of(call.route().loop(), call.firstCall())))
                .toList();
    }

    private static boolean containsInnerLoop(ItemCall call, Set<List<Object>> seen) {
        List<LineCost> lines = call.route().lines();
        for (int from = 1; from < lines.size(); from++) {
            if (seen.contains(
                    List.of(lines.subList(from, lines.size()), call.use().subject(), call.reads()))) {
                return true;
            }
        }
        return false;
    }

    /** The lines of the main code on a recorded path, the outermost first. */
    public List<LineCost> linesOf(ReadPath path) {
        return placesOf(recordedPaths.sitesOf(path));
    }

    private List<ItemCall> search(DataMappings mappings, Collection<ReadPath> paths) {
        ChainSearch search = new ChainSearch(loops.code(), new Reads(loops, mappings, readingCallees, paths));
        List<CallChain> chains = search.search(paths, recordedPaths);
        recordedPaths.looping.forEach(call -> loopingCallees.add(nameOf(call)));
        Set<AbstractInsnNode> reading = chains.stream()
                .filter(chain -> chain.access().kind() != ItemCall.Kind.WRITE)
                .map(chain -> chain.head().at())
                .collect(Collectors.toSet());
        // a stream is run by the same few methods wherever it is, so only the function shows what they repeat
        ItemLoops items = new ItemLoops(
                loops,
                call -> recordedPaths.looping.contains(call)
                        || (loopingCallees.contains(nameOf(call))
                                && !nameOf(call).startsWith("java/")),
                reading);
        Preloads preloads = new Preloads(loops, new Declarations(loops.code(), mappings), chains);
        Map<List<Object>, ItemCall> found = new LinkedHashMap<>();
        for (CallChain chain : chains) {
            for (ItemLoops.Loop loop : items.around(chain.head())) {
                Answer repeats = items.repeats(chain, loop);
                if (repeats.possible()) {
                    Answer reads = preloads.mayAnswer(chain) ? ItemCall.PRELOADED : Reads.of(chain);
                    ItemCall call = describe(chain, loop, reads.and(repeats));
                    found.merge(List.of(loop.at(), call.use().subject(), call.reads()), call, ItemCalls::moreCertain);
                }
            }
        }
        return List.copyOf(found.values());
    }

    private static String nameOf(AbstractInsnNode call) {
        return MainCode.Target.of(call).map(MainCode.Target::qualifiedName).orElse("");
    }

    private static ItemCall moreCertain(ItemCall first, ItemCall other) {
        boolean weaker = !first.certain().equals(Answer.YES) || (first.skippable() && !other.skippable());
        return other.certain().equals(Answer.YES) && weaker ? other : first;
    }

    private ItemCall describe(CallChain chain, ItemLoops.Loop loop, Answer certain) {
        Access access = chain.access();
        SortedSet<String> statements = new TreeSet<>(chain.statements());
        if (statements.isEmpty() && !access.statement().isEmpty()) {
            statements.add(SqlNormalizer.normalize(access.statement().replaceAll("[#$]\\{[^}]*}|\\?\\d+", "?")));
        }
        MainCode.Method home = chain.head().method();
        Optional<String> mapper =
                chain.sites().stream().flatMap(site -> mapperOf(site.method())).findFirst();
        return new ItemCall(
                new ItemCall.Use(access.kind(), access.callee(), chain.subject(), statements),
                new ItemCall.Route(home.family(), new Site(home, loop.at()).place(), placesOf(chain.sites()), mapper),
                certain,
                chain.unseen() == 0,
                new Skips(loops).arePossible(chain, loop));
    }

    /** MapStruct generates a class from an interface, and may add helpers that the interface lacks. */
    private Stream<String> mapperOf(MainCode.Method method) {
        for (String parent : loops.code().index().parentsOf(method.type().name)) {
            if (loops.code().mentions(parent, "org/mapstruct/Mapper;")) {
                String mapper = SourceNames.withoutPackage(parent.replace('/', '.'));
                boolean declares = loops.code().methodsOf(parent).stream()
                        .anyMatch(declared -> declared.node().name.equals(method.owner()));
                return Stream.of(declares ? mapper + "." + method.owner() : mapper);
            }
        }
        return Stream.empty();
    }

    private static List<LineCost> placesOf(List<Site> sites) {
        return sites.stream()
                .filter(site -> (site.method().node().access & Opcodes.ACC_BRIDGE) == 0 || sites.size() == 1)
                .map(Site::place)
                .toList();
    }
}
