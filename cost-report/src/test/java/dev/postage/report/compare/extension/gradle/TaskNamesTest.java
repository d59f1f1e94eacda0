package dev.postage.report.compare.extension.gradle;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TaskNamesTest {

    private static final Map<String, Predicate<String>> JOBS = Map.of(
            "checks", TaskNames::checks,
            "compiles", TaskNames::compiles,
            "reads", TaskNames::readsSources,
            "fills", TaskNames::fillsClassFolders,
            "stops", TaskNames::stops,
            "sends", TaskNames::sends,
            "image", TaskNames::buildsImage);

    @ParameterizedTest
    @CsvSource({
        "checkstyleMain,    checks",
        "ktlint,            checks",
        "checkLicenses,     checks",
        "check,             ''",
        "pmdata,            ''",
        "compileTestKotlin, compiles reads",
        "kaptKotlin,        reads",
        "processResources,  fills",
        "composeDown,       stops",
        "publishToSonatype, sends",
        "publisherTest,     ''",
        "jibDockerBuild,    image",
        "buildNativeImage,  image",
        "build,             ''"
    })
    void tellsTheJobOfATaskFromItsName(String name, String jobs) {
        assertThat(JOBS.keySet().stream()
                        .filter(job -> JOBS.get(job).test(name))
                        .sorted()
                        .collect(joining(" ")))
                .isEqualTo(jobs);
    }

    @Test
    void knowsTheTasksThatStartAndStopServers() {
        assertThat(List.of("startDb", "composeUp", "appStart")).allMatch(TaskNames::startsServer);
        assertThat(List.of("startScripts", "bootStartScripts", "dockerUpload")).noneMatch(TaskNames::startsServer);
        assertThat(List.of("stopDb", "composeDown", "appStop")).allMatch(TaskNames::stopsServer);
        assertThat(List.of("clean", "downloadData", "nodeDownload")).noneMatch(TaskNames::stopsServer);
    }
}
