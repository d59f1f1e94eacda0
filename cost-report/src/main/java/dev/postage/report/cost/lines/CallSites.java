package dev.postage.report.cost.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A call tree that has only the code under suspicion. The work of all other code is charged to the site that called it.
 *
 * @param sites callers before their callees
 */
public record CallSites(List<Site> sites) {
    /** The calls were not measured. */
    public static final CallSites NONE = new CallSites(List.of());

    /** A call, or a stretch of code between calls, on one call path. It only changes while its tree is built. */
    static final class Site {
        /** The index of the calling site; -1 if there is none. */
        final int caller;

        final Code code;

        /** Whether no other code runs between the caller and this method. */
        final boolean direct;

        /** The number of calls, or else a number of instructions that is proportional to how often the site runs. */
        long runs;

        Counts cost = Counts.ZERO;

        /** What the site does; see {@link Actions}. */
        String action;

        private Site(int caller, Code code, boolean direct) {
            this.caller = caller;
            this.code = code;
            this.direct = direct;
            this.action = code.call();
        }

        /** Whether {@link #runs} is a number of calls. */
        boolean countsCalls() {
            return !code.call().isEmpty() && code.place().line() > 0;
        }
    }

    /**
     * What a site is on all of its paths.
     *
     * @param place has line 0 and no file if the class has no line numbers
     * @param method with its class, but without what releases often change: package, parameters and the numbers of lambdas
     * @param call the action of a call; empty for other code
     */
    record Code(LineCost place, String method, String digest, String call) {
        static Code of(MethodKey method, SourceSite site) {
            String name = LineCollector.sourceName(method.name());
            return new Code(
                    LineCost.at(method.className(), name, site.file(), site.line()),
                    SourceNames.withoutPackage(method.className()) + "." + name,
                    site.digest(),
                    Actions.of(site));
        }
    }

    /**
     * Reduces a tree that was counted with the agent's option {@code lines}.
     *
     * @param packages the packages that the option named. Their classes have sites even if they lack line numbers
     */
    public static CallSites of(CallTree tree, List<String> packages) {
        return new Builder(tree.calls(), packages).build();
    }

    private static final class Builder {
        private final List<CallTree.Call> calls;
        private final List<Site> sites = new ArrayList<>();
        private final Map<MethodKey, Code> codes = new HashMap<>();

        /** By call, the site that is charged for it; -1 if there is none. */
        private final int[] payers;

        Builder(List<CallTree.Call> calls, List<String> packages) {
            this.calls = calls;
            payers = new int[calls.size()];
            Set<MethodKey> methods = calls.stream().map(CallTree.Call::method).collect(Collectors.toSet());
            methods.forEach(method ->
                    SourceSite.in(method.descriptor()).ifPresent(site -> codes.put(method, Code.of(method, site))));
            Set<String> withLines =
                    codes.keySet().stream().map(MethodKey::className).collect(Collectors.toSet());
            methods.stream()
                    .filter(method -> !withLines.contains(method.className()) && !isGenerated(method))
                    .filter(method -> packages.stream()
                            .anyMatch(name -> method.className().startsWith(name + ".")))
                    .forEach(method -> codes.put(method, withoutLine(method, "")));
        }

        private static boolean isGenerated(MethodKey method) {
            return method.className().contains("$$") || method.name().startsWith("access$");
        }

        private static Code withoutLine(MethodKey method, String callee) {
            return Code.of(method, new SourceSite("", 0, "", callee));
        }

        CallSites build() {
            for (int i = 0; i < payers.length; i++) {
                CallTree.Call call = calls.get(i);
                Code code = codes.get(call.method());
                int caller = call.caller() < 0 ? -1 : callerOf(call);
                boolean direct = caller >= 0
                        && codes.containsKey(calls.get(call.caller()).method());
                payers[i] = code == null ? caller : add(new Site(caller, code, direct), call);
                if (payers[i] >= 0) {
                    charge(sites.get(payers[i]), call, direct);
                }
            }
            return new CallSites(List.copyOf(sites));
        }

        /**
         * The site that pays for a call. A method without line numbers has no sites for its calls, so it gets one for
         * each callee.
         */
        private int callerOf(CallTree.Call call) {
            int payer = payers[call.caller()];
            MethodKey method = calls.get(call.caller()).method();
            if (!codes.containsKey(method)
                    || codes.get(method).place().line() > 0
                    || call.method().namesType()) {
                return payer;
            }
            Site body = sites.get(payer);
            return add(new Site(body.caller, withoutLine(method, call.method().qualifiedName()), body.direct), call);
        }

        private int add(Site site, CallTree.Call call) {
            boolean initialisesClass =
                    call.method().name().equals("<clinit>") && site.code.place().line() == 0;
            site.runs = initialisesClass ? 1 : call.self().instructions();
            sites.add(site);
            return sites.size() - 1;
        }

        private static void charge(Site site, CallTree.Call call, boolean direct) {
            if (direct
                    && call.method().namesType()
                    && site.code.call().isEmpty()
                    && call.self().bytes() > site.cost.bytes()) {
                site.action = Actions.allocation(call.method().className().replaceFirst("new ", ""));
            } else if (site.action.isEmpty()
                    && site.cost.equals(Counts.ZERO)
                    && call.self().extra(LineCollector.LOCKS) > 0) {
                site.action = Actions.MONITOR;
            }
            site.cost = site.cost.plus(Items.removedFrom(call.self()));
        }
    }
}
