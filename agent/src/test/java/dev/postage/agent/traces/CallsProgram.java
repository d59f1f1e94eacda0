package dev.postage.agent.traces;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Calls methods in every way that the metric {@code calls} has a rule for. Each delivery makes the same calls. */
// the code is odd on purpose: only its calls matter
@SuppressWarnings({"UnnecessaryMethodReference", "SuperCallToObjectMethod", "StaticAssignmentInConstructor"})
public final class CallsProgram {
    private static final Map<String, String> HASHED = new HashMap<>();
    private static final Map<String, String> SORTED = new TreeMap<>();

    static volatile Object kept;

    private CallsProgram() {}

    public static void main(String[] arguments) throws InterruptedException {
        new Fixed().lookUp("before the first delivery");
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            unit();
        }
        new Fixed().lookUp("after the last delivery");
        // these would be cheaper, or different, if the agent had left a trace
        kept = Unrelated.class.getName();
        kept = Adopted.class.getInterfaces();
        System.out.println(System.identityHashCode(new Object()));
    }

    static void unit() throws InterruptedException {
        implementations();
        lambdas();
        inherited();
        generics();
        superCalls();
        proxies();
        overloads();
        kept = factorial(4);
        new Child().callsSecret();
        Child.helper();
        Parent.helper();
        kept = new Built();
        kept = new BuiltChild();
        kept = HASHED.get("a");
        kept = SORTED.get("a");
        kept = Math.max(1, 2) + Math.sqrt(2);
        Thread worker = new Thread(new Job(), "worker");
        worker.start();
        worker.join();
        formats();
    }

    static void formats() {
        kept = String.format("%s and %s", "a", "b");
    }

    interface Prices {
        int lookUp(String item);
    }

    static final class Fixed implements Prices {
        @Override
        public int lookUp(String item) {
            return 1;
        }

        /** Not declared by the interface. */
        int lookUp(int number) {
            return lookUp("overload");
        }
    }

    static final class Failing implements Prices {
        @Override
        public int lookUp(String item) {
            throw new IllegalStateException(item);
        }
    }

    static final class Unrelated {
        int lookUp(String item) {
            return new Fixed().lookUp(item);
        }
    }

    private static void implementations() {
        new Fixed().lookUp("direct");
        new Fixed().lookUp(7);
        new Unrelated().lookUp("through an unrelated class");
        try {
            new Failing().lookUp("throws");
        } catch (IllegalStateException expected) {
            kept = expected;
        }
    }

    interface Rates {
        int rate(String item);
    }

    static final class Flat implements Rates {
        @Override
        public int rate(String item) {
            return 1;
        }
    }

    static final class NoRates {
        static int rate(String item) {
            return new Flat().rate(item);
        }
    }

    private static void lambdas() {
        Rates lambda = item -> 2;
        Rates reference = String::length;
        Rates implementation = new Flat()::rate;
        Rates sameName = NoRates::rate;
        kept = lambda.rate("a") + reference.rate("b") + implementation.rate("c") + sameName.rate("d");
    }

    interface Sized {
        int size();

        default String describe() {
            return "sized";
        }
    }

    static class Plain {
        public int size() {
            return 1;
        }
    }

    static final class Adopted extends Plain implements Sized {}

    // never serialised
    @SuppressWarnings("serial")
    static final class SizedList extends ArrayList<String> implements Sized {
        @Override
        public String describe() {
            return Sized.super.describe();
        }
    }

    private static void inherited() {
        kept = new Plain().size() + new ArrayList<String>().size();
        kept = new Adopted().size() + new Adopted().size() + new SizedList().size();
        kept = new Adopted().describe();
        kept = new SizedList().describe();
    }

    interface Handler<T> {
        void handle(T message);
    }

    static class Generic<T> implements Handler<T> {
        @Override
        public void handle(T message) {
            kept = message;
        }
    }

    static final class OfText extends Generic<String> {
        @Override
        public void handle(String message) {
            super.handle(message);
        }
    }

    static class NoHandler {
        public void handle(String message) {
            kept = message;
        }
    }

    static final class Bridged extends NoHandler implements Handler<String> {}

    private static void generics() {
        Handler<String> text = new OfText();
        text.handle("through the bridge");
        new OfText().handle("past the bridge");
        Handler<String> bridged = new Bridged();
        bridged.handle("through a bridge to the superclass");
        new NoHandler().handle("no handler");
    }

    static class Parent {
        void save() {
            kept = this;
        }

        void load() {
            kept = this;
        }

        void callsSecret() {
            secret();
        }

        private void secret() {
            kept = this;
        }

        static void helper() {
            kept = null;
        }

        static void onlyInParent() {
            kept = null;
        }
    }

    static final class Child extends Parent {
        @Override
        void save() {
            new Parent().save();
            super.save();
            super.save();
        }

        @Override
        void load() {
            super.save();
        }

        @Override
        void callsSecret() {
            super.callsSecret();
            secret();
        }

        void secret() {
            kept = this;
        }

        static void helper() {
            kept = null;
        }
    }

    static final class Hashed {
        private final Hashed next;

        Hashed(Hashed next) {
            this.next = next;
        }

        @Override
        @SuppressWarnings("EqualsHashCode") // only its calls matter
        public int hashCode() {
            return super.hashCode() + (next == null ? 0 : next.hashCode());
        }
    }

    private static void superCalls() {
        new Child().save();
        new Child().load();
        kept = new Hashed(new Hashed(null)).hashCode();
    }

    interface Store {
        void put();
    }

    static final class RealStore implements Store {
        @Override
        public void put() {
            kept = this;
        }
    }

    private static void proxies() {
        proxy(new RealStore(), 1).put();
        proxy(proxy(new RealStore(), 1), 1).put();
        proxy(new RealStore(), 3).put();
        proxy(new RealStore(), 0).put();
        new RealStore().put();
        try {
            proxy(null, 1).put();
        } catch (NullPointerException expected) {
            new RealStore().put();
        }
    }

    private static Store proxy(Store target, int attempts) {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    for (int i = 0; i < attempts; i++) {
                        target.put();
                    }
                    return null;
                });
    }

    static class Overloads {
        static int price(String item) {
            return price(item, 1);
        }

        static int price(String item, int count) {
            return new Overloads().price(count);
        }

        private int price(int count) {
            return count;
        }

        void add(int[] items) {
            for (int item : items) {
                add(item);
            }
        }

        void add(int item) {
            kept = this;
        }

        void walk(int levels) {
            walk(levels, "from the top");
        }

        void walk(int levels, String path) {
            if (levels > 1) {
                walk(levels - 1);
            }
        }

        void send() {
            send(1);
        }

        void send(int copies) {
            kept = this;
        }
    }

    static final class MoreOverloads extends Overloads {
        @Override
        void send(int copies) {
            super.send(copies);
        }

        /** Not declared by the named class. */
        void send(String text) {
            send();
        }
    }

    private static void overloads() {
        kept = Overloads.price("tea") + Overloads.price("tea", Overloads.price("as an argument"));
        new Overloads().add(new int[] {1, 2, 3});
        new Overloads().walk(40);
        new MoreOverloads().send();
        new MoreOverloads().send("text");
    }

    static int factorial(int n) {
        return n == 1 ? 1 : n * factorial(n - 1);
    }

    static class Built {
        Built() {
            this(true);
        }

        Built(boolean another) {
            kept = another ? new Built(false) : null;
        }
    }

    static final class BuiltChild extends Built {
        BuiltChild() {
            super(false);
        }
    }

    static final class Job implements Runnable {
        @Override
        public void run() {
            work();
            work();
        }

        static void work() {
            kept = null;
        }
    }

    static final class NeverLoaded extends Plain {
        void idle() {
            kept = this;
        }
    }
}
