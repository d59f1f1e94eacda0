package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.compare.suites.HotSamples.Place;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.hot.HotCause;
import dev.postage.report.verdict.hot.JudgedSample;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the hot methods cost in some rows of a module, or on its background threads.
 *
 * @param settled the samples that have been counted again
 */
record HotQuestion(
        HotSamples reader,
        ModuleVerdict first,
        boolean ofOldTests,
        Map<Place, JudgedSample> samples,
        Set<Place> settled)
        implements Recount.Question<HotQuestion> {

    private Stream<Place> openPlaces() {
        return samples.keySet().stream().filter(place -> samples.get(place).fails() && !settled.contains(place));
    }

    Stream<MethodKey> openMethods() {
        return openPlaces().map(Place::method);
    }

    /** @param addedPs the estimated time that each method has added over all tests */
    HotQuestion traded(Map<MethodKey, Long> addedPs) {
        Map<Place, JudgedSample> judged = new LinkedHashMap<>(samples);
        judged.replaceAll((place, sample) -> sample.traded(addedPs.get(place.method())));
        return new HotQuestion(reader, first, ofOldTests, judged, settled);
    }

    @Override
    public List<JudgedTest> open() {
        return openPlaces()
                .flatMap(place -> samples.get(place).sample().row().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean isOpenInBackground() {
        return openPlaces().anyMatch(Place::isBackground);
    }

    @Override
    public HotQuestion after(Recount.Answer answer) throws IOException, LimitException {
        Map<Place, JudgedSample> second = reader.in(answer);
        Map<Place, JudgedSample> judged = new LinkedHashMap<>(samples);
        Set<Place> done = new HashSet<>(settled);
        for (Place place : openPlaces().filter(second::containsKey).toList()) {
            JudgedSample sample = samples.get(place);
            JudgedSample result = sample.after(second.get(place));
            if (didSameWork(sample, second.get(place), answer)
                    && (answer.whole() || result.broken().equals(sample.broken()))) {
                judged.put(place, result);
                done.add(place);
            }
        }
        return new HotQuestion(reader, first, ofOldTests, judged, done);
    }

    private static boolean didSameWork(JudgedSample first, JudgedSample second, Recount.Answer answer) {
        return first.sample().row().map(answer.rows()::covers).orElseGet(() -> reachesCause(first, second, answer));
    }

    /**
     * Whether the second run reached the cause of the first run's growth. Another row may have taken the work over. If
     * none has, the first run has left state behind that makes the work unnecessary.
     */
    private static boolean reachesCause(JudgedSample first, JudgedSample second, Recount.Answer answer) {
        Optional<CodeChange> cause = first.cause().filter(HotCause::measured).map(HotCause::change);
        if (cause.isEmpty() || cause.get().kind().isFile()) {
            return true;
        }
        MethodKey method = cause.get().key();
        return second.sample().later().containsKey(SourceNames.stable(method))
                || answer.later().code().executed().containsKey(method);
    }
}
