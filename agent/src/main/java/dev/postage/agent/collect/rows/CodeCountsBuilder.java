package dev.postage.agent.collect.rows;

import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.collect.classes.CodeLocation;
import dev.postage.agent.collect.totals.CodeUse;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.InvocationDetails;
import dev.postage.agent.collect.totals.MethodMeters;
import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.ProductionCounts;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.SiteRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves the code that tests and listeners ran to names, for the counts file. */
public final class CodeCountsBuilder {
    private final SiteRegistry registry;
    private final ClassOrigins origins;
    private final MethodMeters methods;
    private final Map<Long, Integer> indexes = new HashMap<>();
    private final List<CodeCounts.Unit> units = new ArrayList<>();
    private final List<CodeCounts.Point> tests = new ArrayList<>();
    private final List<ProductionCounts.Scaffolding> scaffolding = new ArrayList<>();
    private final List<ProductionCounts.SetUp> setUps = new ArrayList<>();

    public CodeCountsBuilder(SiteRegistry registry, ClassOrigins origins, MethodMeters methods) {
        this.methods = methods;
        this.registry = registry;
        this.origins = origins;
    }

    /** Adds the next row. */
    void add(CodeCounts.Point details) {
        tests.add(details);
    }

    void add(ProductionCounts.Scaffolding ofTest) {
        scaffolding.add(ofTest);
    }

    void add(ProductionCounts.SetUp setUp) {
        setUps.add(setUp);
    }

    /** Combines the details of a first run and of the later ones, and resolves their code to names. */
    CodeCounts.Point details(InvocationDetails first, InvocationDetails later) {
        InvocationDetails all = first.plus(later, 1);
        long[] rows = all.code.toArray();
        List<CodeCounts.Use> uses = new ArrayList<>();
        for (int row = 0; row < rows.length; row += CodeUse.ROW) {
            uses.add(new CodeCounts.Use(index(rows[row]), rows[row + 1], rows[row + 2], rows[row + 3]));
        }
        // reading a stack trace initialises classes and caches their names, so it waits until the counts are taken
        String problem = all.overflow == null
                ? all.problem
                : Recursion.explain(all.problem, all.overflow.getStackTrace(), units);
        return new CodeCounts.Point(oneTime(first), oneTime(later), uses, all.arguments, problem)
                .with(methods.named(all.inclusive));
    }

    private static PointCounts.Cost oneTime(InvocationDetails runs) {
        return new InvocationCost(runs.oneTime, null, InvocationDetails.NONE).counts();
    }

    private int index(long key) {
        Integer known = indexes.get(key);
        if (known == null) {
            known = units.size();
            indexes.put(key, known);
            units.add(unit(key));
        }
        return known;
    }

    private CodeCounts.Unit unit(long key) {
        if (CodeUse.isLibrary(key)) {
            CodeLocation library = origins.numbered(CodeUse.index(key));
            return new CodeCounts.Library(library.fileName(), library.digest());
        }
        ClassSites sites = registry.entry(CodeUse.classNumber(key)).sites();
        MethodSite method = sites.methods().get(CodeUse.index(key));
        return new CodeCounts.Method(new MethodName(sites.className(), method.name(), method.descriptor()));
    }

    /** Builds the counts, given the readings of the meters that belong to no row. */
    public CodeCounts build(CodeUse background) {
        Optional<ProductionCounts> production = PostageMethodCosts.on
                ? Optional.of(new ProductionCounts(scaffolding, setUps, methods.named(background)))
                : Optional.empty();
        return new CodeCounts(origins.ownClassFiles(), units, tests, origins.ownResources(), production);
    }
}
