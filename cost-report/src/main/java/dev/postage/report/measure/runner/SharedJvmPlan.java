package dev.postage.report.measure.runner;

import dev.postage.report.launch.CountingRules;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives from the plan of a test with {@code @MessageCost} how a shared JVM is started, and how it is asked to run the test. */
final class SharedJvmPlan {
    /** Starts the lines in which the JVM answers. */
    static final String MARKER = "postage shared JVM: ";

    private static final String MAIN = "dev.postage.junit.SharedJvm";

    /** Nothing is counted until a test names its own methods. */
    private static final List<String> NO_METHOD = List.of(MAIN + "#none");

    /** The last words of a test's program: its main class, its ID, the number of messages and a file of system properties. */
    private static final int WORDS_OF_TEST = 4;

    private SharedJvmPlan() {}

    /** The plan of the JVM; equal for tests that can share one. */
    static ScenarioPlan hosting(ScenarioPlan test) {
        Program program = test.program();
        List<String> words =
                new ArrayList<>(program.words().subList(0, program.words().size() - WORDS_OF_TEST));
        words.add(MAIN);
        CountingRules rules = test.rules().at(NO_METHOD, NO_METHOD);
        String name = "the JVM that tests share";
        return new ScenarioPlan(name, program.withWords(words), rules, test.inherited(), Optional.empty(), Sizes.NONE);
    }

    /** The line that has the JVM run a test: the agent's options and the arguments of the test's program, URL-encoded. */
    static String request(ScenarioPlan test, long deliveries, Path counts) {
        List<String> options = new ArrayList<>(List.of("out=" + counts, "expect=" + deliveries));
        test.rules().deliveryPoints().forEach(deliveryPoint -> options.add("delivery=" + deliveryPoint));
        test.rules().inside().forEach(method -> options.add("inside=" + method));
        String agent = options.stream().map(option -> option.replace(",", ",,")).collect(Collectors.joining(","));
        List<String> words = test.program().words();
        return Stream.of(agent, words.get(words.size() - 3), Long.toString(deliveries), words.getLast())
                .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }
}
