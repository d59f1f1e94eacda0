package covered;

import java.util.ArrayList;
import java.util.List;

/** Has each construct for which JaCoCo adds different code. */
public class Rules {
    public enum Size {
        SMALL,
        MEDIUM,
        LARGE
    }

    public interface Named {
        default String name(int number) {
            return number > 1 && number < 4 ? "few" : "other";
        }
    }

    public interface Constants {
        List<String> NAMES = new ArrayList<>();
    }

    public interface Both {
        List<String> NAMES = new ArrayList<>();

        static int size() {
            return NAMES.size();
        }
    }

    private final Object label;

    public Rules(int number) {
        this(new StringBuilder(number > 0 && number < 5 ? "in" : "out"));
    }

    private Rules(Object label) {
        this.label = label;
    }

    public int loops(int limit) {
        int sum = 0;
        for (int i = 0; i < limit; i++) {
            if (i == 2) continue;
            if (i == 7) break;
            if (i % 2 == 0 || label == null) sum++;
        }
        do {
            sum += twice(1);
        } while (sum < limit);
        return sum;
    }

    @SuppressWarnings("fallthrough")
    public static long switches(long start, int number, Size size, String word) {
        long sum = start;
        switch (number) {
            case 0:
                break;
            case 1:
                sum++;
            case 2:
            case 3:
                sum += 2;
        }
        switch (size) {
            case SMALL:
                sum++;
            case LARGE:
                sum++;
        }
        switch (word) {
            case "few":
                return sum;
            case "never":
                return -1;
        }
        return sum + 1;
    }

    public int catches(int divisor) {
        try {
            synchronized (this) {
                return twice(10 / divisor);
            }
        } catch (ArithmeticException e) {
            return new int[3].length;
        } finally {
            twice(divisor);
        }
    }

    public static int twice(int number) {
        return 2 * number;
    }

    public static boolean[] flags() {
        return new boolean[twice(1)];
    }
}
