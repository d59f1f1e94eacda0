package image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

class BitmapTest {
    @RepeatedTest(100)
    void threeInEightPixelsAreJoined(RepetitionInfo run) {
        assertEquals(0.375, new Bitmap(1024, run.getCurrentRepetition()).joinedPixels() / 1024.0 / 1024, 0.01);
    }
}
