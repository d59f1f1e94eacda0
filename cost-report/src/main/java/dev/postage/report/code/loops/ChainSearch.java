package dev.postage.report.code.loops;

import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.counts.SqlKind;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classes.MainCode.Method;
import dev.postage.report.code.classes.MainCode.Target;
import dev.postage.report.runs.Items;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** Follows each access up through its callers, along the recorded paths and the class files. For one use. */
final class ChainSearch {
    /** Further up, the class files connect almost anything. */
    private static final int MOST_UNSEEN_CALLS = 5;

    private final MainCode code;
    private final Reads reads;
    private final List<CallChain> chains = new ArrayList<>();
    private final Map<List<Object>, CallChain> known = new HashMap<>();
    private final Map<String, List<Site>> calls = new HashMap<>();
    private final Map<Method, List<Site>> callers = new HashMap<>();

    ChainSearch(MainCode code, Reads reads) {
        this.code = code;
        this.reads = reads;
    }

    /** One chain from each site to each thing that it may read or write, the recorded ones first. */
    List<CallChain> search(Collection<ReadPath> paths, RecordedPathResolver recordedPaths) {
        paths.stream()
                // a query says most about the call that runs it, which may flush earlier writes too
                .sorted(Comparator.comparing(ReadPath::kind)
                        .thenComparing(path -> SqlKind.of(path.statement()))
                        .thenComparing(ReadPath::line))
                .forEach(path -> addSeen(path, recordedPaths.sitesOf(path)));
        for (String type : code.index().names()) {
            code.methodsOf(type).forEach(this::scan);
        }
        for (int i = 0; i < chains.size(); i++) {
            if (chains.get(i).unseen() < MOST_UNSEEN_CALLS) {
                extend(chains.get(i));
            }
        }
        return chains;
    }

    private void addSeen(ReadPath path, List<Site> sites) {
        Optional<Access> access = sites.isEmpty() ? Optional.empty() : reads.seenAt(sites, path);
        if (access.isEmpty()) {
            return;
        }
        TreeSet<String> statements = new TreeSet<>();
        if (!path.statement().isEmpty()) {
            statements.add(Items.redact("sql.statements", path.statement()));
        }
        CallChain chain = new CallChain(List.of(sites.getLast()), access.get(), 0, statements);
        add(chain);
        for (int i = sites.size() - 2; i >= 0; i--) {
            chain = chain.from(sites.get(i), reads.refined(chain.access(), sites.get(i), false), true);
            add(chain);
        }
    }

    private void scan(Method method) {
        for (AbstractInsnNode each : method.node().instructions) {
            Site site = new Site(method, each);
            Target.of(each)
                    .ifPresent(
                            target -> calls.computeIfAbsent(target.name() + target.descriptor(), _ -> new ArrayList<>())
                                    .add(site));
            if (each.getOpcode() == Opcodes.GETFIELD || Target.of(each).isPresent()) {
                reads.declaredAt(site)
                        .ifPresent(access -> add(new CallChain(List.of(site), access, 1, new TreeSet<>())));
            }
        }
    }

    private void extend(CallChain chain) {
        Site head = chain.head();
        if (head.at() instanceof InvokeDynamicInsnNode function) {
            // whoever calls one of the project's own interfaces may run a function of that type
            String type = Type.getReturnType(function.desc).getInternalName();
            calls.getOrDefault(function.name + function.bsmArgs[0], List.of()).stream()
                    .filter(site -> code.has(type) && site.target().owner().equals(type))
                    .forEach(site -> add(chain.from(site, chain.access(), false)));
            if (Set.of(Opcodes.PUTFIELD, Opcodes.PUTSTATIC, Opcodes.ARETURN)
                    .contains(function.getNext().getOpcode())) {
                return;
            }
        }
        for (Site caller : callers.computeIfAbsent(head.method(), this::callersOf)) {
            // a lambda is a part of the method that creates it
            boolean own = caller.isFunction() && head.method().isLocalFunction();
            add(chain.from(caller, reads.refined(chain.access(), caller, false), own));
        }
    }

    private List<Site> callersOf(Method method) {
        return calls.getOrDefault(method.node().name + method.node().desc, List.of()).stream()
                .filter(site -> code.has(site.target().owner())
                        && code.implementations(site.target()).contains(method))
                .toList();
    }

    private void add(CallChain chain) {
        CallChain same = known.putIfAbsent(List.of(chain.head().at(), chain.subject()), chain);
        if (same == null) {
            chains.add(chain);
        } else if (chain.unseen() == 0 && chain.access().kind() == same.access().kind()) {
            same.statements().addAll(chain.statements());
        }
    }
}
