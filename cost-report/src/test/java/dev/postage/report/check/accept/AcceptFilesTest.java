package dev.postage.report.check.accept;

import static dev.postage.report.sample.SampleMessages.baseline;
import static dev.postage.report.sample.SampleMessages.broken;
import static dev.postage.report.sample.SampleMessages.judge;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.sample.SampleMessages;
import dev.postage.report.sample.StoredRelease;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.accept.AcceptedGrowth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AcceptFilesTest {
    @TempDir
    private Path folder;

    @Test
    void anAcceptedCostPassesAndFurtherGrowthFails() throws Exception {
        BaselineFile saved = baseline(_ -> 0);
        accept(judge(saved, _ -> 1_000));

        assertThat(broken(judge(files().addedTo(saved), _ -> 1_000))).isEmpty();
        assertThat(broken(judge(files().addedTo(saved), _ -> 2_000))).containsExactly("instructions");
    }

    @Test
    void equalAmountsOfTwoBranchesAddUp() throws Exception {
        BaselineFile saved = baseline(_ -> 0);
        accept(judge(saved, _ -> 1_000));
        accept(judge(saved, _ -> 1_000));

        assertThat(files().files()).hasSize(2);
        assertThat(broken(judge(files().addedTo(saved), _ -> 2_000))).isEmpty();
    }

    @Test
    void acceptingOneMessageAcceptsNoOther() throws Exception {
        BaselineFile saved = baseline(_ -> 0);
        accept(judge(saved, message -> message == 7 ? 9_000 : 0));

        assertThat(broken(judge(files().addedTo(saved), message -> message == 7 ? 9_000 : 0)))
                .isEmpty();
        assertThat(broken(judge(files().addedTo(saved), message -> message == 7 || message == 8 ? 9_000 : 0)))
                .containsExactly("max.instructions");
    }

    @Test
    void nothingIsAcceptedBesideAFixedLimitOrAnUncheckedOne() throws Exception {
        BaselineFile saved = baseline(_ -> 0);

        assertThat(AcceptedGrowth.of(judge(saved, _ -> 1_000, "instructions<=5")))
                .isEmpty();
        assertThat(AcceptedGrowth.of(judge(saved, _ -> 1_000, "instructions[unknown]<=5")))
                .isEmpty();
    }

    @Test
    void onlyTheFilesOfSavedScenariosAreRemoved() throws Exception {
        accept(judge(baseline(_ -> 0), _ -> 1_000));

        assertThat(files().remove("other"::equals)).isZero();
        assertThat(files().remove("shop"::equals)).isOne();
        assertThat(files().files()).isEmpty();
    }

    @Test
    void aFileFromWindowsIsRead() throws Exception {
        write(
                "\uFEFFaccept-version 1\r\nscenario shop\r\n\r\nPostage-Accept: shop.Till#add up to 1000 more instructions\r\n");

        assertThat(files().addedTo(baseline(_ -> 0))
                        .scenarios()
                        .get("shop")
                        .figures()
                        .steady()
                        .instructions())
                .isEqualTo(SampleMessages.cost(_ -> 1_000).figures().steady().instructions());
    }

    @Test
    void aDamagedOrNewerFileIsRefusedWithItsLine() throws Exception {
        BaselineFile saved = baseline(_ -> 0);

        write("accept-version 1\nscenario shop\nPostage-Accept: shop.Till#add lots\n");
        assertThatThrownBy(() -> files().addedTo(saved))
                .hasMessageContainingAll("a.accept", "3", "up to 3 more objects");

        write("accept-version 2\nscenario shop\n");
        assertThatThrownBy(() -> files().addedTo(saved)).hasMessageContaining("accept-version 1");
    }

    private void write(String text) throws IOException {
        Files.writeString(folder.resolve("a.accept"), text);
    }

    private void accept(Judged judged) throws IOException {
        files().add(judged, AcceptedGrowth.of(judged).orElseThrow());
    }

    private AcceptFiles files() {
        return new AcceptFiles(folder);
    }

    @Test
    void storedFilesOfVersionOneAreReadWhole() throws IOException {
        Baselines stored = new Baselines(new StoredRelease("5aca9d82").files().resolve("baselines"));
        Recorded saved = stored.read("main").scenarios().get("till");
        Recorded accepted = AcceptFiles.of(stored, "main")
                .addedTo(stored.read("main"))
                .scenarios()
                .get("till");

        assertThat(saved.breakdown().messages().orElseThrow().of("instructions", 999))
                .isEqualTo(7_213);
        assertThat(accepted.breakdown().messages().orElseThrow().of("instructions", 999))
                .isEqualTo(21_213);
        assertThat(accepted.figures().steady().instructions()).isEqualTo(7_193_610);
        assertThat(accepted.breakdown().accepted()).containsOnlyKeys("Till#refund");
    }
}
