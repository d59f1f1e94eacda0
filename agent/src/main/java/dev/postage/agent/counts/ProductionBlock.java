package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes and reads the block that holds {@link ProductionCounts}. */
final class ProductionBlock {
    private final BlockInput input;
    private final int units;
    private final int metrics;
    private final List<MethodName> names = new ArrayList<>();

    private ProductionBlock(BlockInput input, int units, int metrics) {
        this.input = input;
        this.units = units;
        this.metrics = metrics;
    }

    static void write(ProductionCounts counts, BlockOutput payload) {
        Map<List<String>, Integer> names = new HashMap<>();
        for (ProductionCounts.Scaffolding ofTest : counts.points()) {
            write(ofTest, payload);
        }
        payload.number(counts.setUps().size());
        for (ProductionCounts.SetUp setUp : counts.setUps()) {
            PointCounts test = setUp.counts();
            payload.text(test.className());
            payload.text(test.method().className());
            payload.name(test.method().name());
            payload.text(test.method().descriptor());
            payload.number(test.runs() - 1);
            write(payload, test.first(), test.later(), test.lowest(), test.highest());
            CodeBlock.write(setUp.details(), payload);
            OneTimeBlock.write(setUp.details(), payload);
            InclusiveBlock.write(setUp.details().inclusive(), names, payload);
            write(setUp.scaffolding(), payload);
        }
        InclusiveBlock.write(counts.background(), names, payload);
    }

    private static void write(ProductionCounts.Scaffolding work, BlockOutput payload) {
        write(payload, work.first(), work.later(), work.lowestRest(), work.highestRest());
        CodeBlock.write(work.uses(), payload);
    }

    private static void write(BlockOutput payload, PointCounts.Cost... costs) {
        for (PointCounts.Cost cost : costs) {
            ServiceBlock.write(cost, payload);
        }
    }

    /** Adds the block to the code of a file with this many extra metrics. */
    static CodeCounts read(BlockInput payload, CodeCounts code, int metrics) throws CountsFormatException {
        ProductionBlock block = new ProductionBlock(payload, code.units().size(), metrics);
        List<ProductionCounts.Scaffolding> tests = new ArrayList<>();
        while (tests.size() < code.points().size()) {
            tests.add(block.scaffolding());
        }
        List<ProductionCounts.SetUp> setUps = new ArrayList<>();
        for (int left = payload.count("set-up methods", 5); left > 0; left--) {
            setUps.add(block.setUp());
        }
        ProductionCounts counts = new ProductionCounts(tests, setUps, InclusiveBlock.costs(payload, block.names));
        return new CodeCounts(code.classFiles(), code.units(), code.points(), code.resources(), Optional.of(counts));
    }

    private ProductionCounts.SetUp setUp() throws CountsFormatException {
        String className = input.text("a class name");
        MethodName method =
                new MethodName(input.text("a class name"), input.text("a method name"), input.text("a descriptor"));
        return new ProductionCounts.SetUp(
                new PointCounts(className, method, 1 + input.number("later runs"), 0, cost(), cost(), cost(), cost()),
                OneTimeBlock.read(input, CodeBlock.details(input, units), metrics)
                        .with(InclusiveBlock.costs(input, names)),
                scaffolding());
    }

    private ProductionCounts.Scaffolding scaffolding() throws CountsFormatException {
        return new ProductionCounts.Scaffolding(cost(), cost(), cost(), cost(), CodeBlock.uses(input, units));
    }

    private PointCounts.Cost cost() throws CountsFormatException {
        return ServiceBlock.cost(input, metrics);
    }
}
