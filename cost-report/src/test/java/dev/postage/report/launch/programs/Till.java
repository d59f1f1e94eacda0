package dev.postage.report.launch.programs;

/** Looks up as many prices for each message as its first argument says. */
public final class Till {
    private static long total;

    private Till() {}

    interface Prices {
        int lookUp(int article);

        default int discount() {
            return 0;
        }
    }

    static final class ListPrices implements Prices {
        @Override
        public int lookUp(int article) {
            return article + 1;
        }
    }

    public static void main(String[] arguments) {
        int articles = Integer.parseInt(arguments[0]);
        Prices prices = new ListPrices();
        for (int left = Integer.parseInt(arguments[1]); left > 0; left--) {
            handle(prices, articles);
        }
        if (total < 0) {
            throw new IllegalStateException();
        }
    }

    static void handle(Prices prices, int articles) {
        for (int article = 0; article < articles; article++) {
            total += prices.lookUp(article);
        }
    }
}
