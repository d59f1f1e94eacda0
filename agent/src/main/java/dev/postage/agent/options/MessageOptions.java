package dev.postage.agent.options;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The options with which Postage has single messages measured.
 *
 * @param log where the cost of each steady message goes (option {@code messages})
 * @param only the numbers of some steady messages, from 1, in ascending order. A call tree has only these, and the
 *     peak memory is measured in these too
 * @param loop the number of the message loop; -1 if it is to be looked for
 * @param loopClasses the binary names of the classes without {@code main} whose loops may be the message loop
 * @param peak present if the peak memory of a message is measured
 */
public record MessageOptions(
        Optional<Path> log, List<Long> only, int loop, List<String> loopClasses, Optional<PeakOptions> peak) {
    /** The numbers of {@link #only}. */
    public long[] selected() {
        long[] numbers = new long[only.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = only.get(i);
        }
        return numbers;
    }

    static List<Long> numbers(String key, String file) {
        List<Long> numbers = new ArrayList<>();
        for (String line : OptionValues.linesOf(key, file)) {
            numbers.add(OptionValues.number(key, line));
        }
        numbers.sort(null);
        return List.copyOf(numbers);
    }
}
