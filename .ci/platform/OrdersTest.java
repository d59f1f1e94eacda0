import org.junit.Test;

/** A suite that runs itself. */
public final class OrdersTest {
    static Object kept;

    public static void main(String[] arguments) {
        new OrdersTest().allocates();
    }

    @Test
    public void allocates() {
        for (int i = 0; i < 1_000; i++) {
            kept = new long[4];
        }
    }
}
