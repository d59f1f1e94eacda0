package dev.postage.agent.natives;

import java.util.Arrays;

/** Work whose cost can be read from the source, one kind per method. */
final class KnownWork {
    private static final Object[] ARRAYS = {
        new boolean[9],
        new byte[9],
        new char[9],
        new short[9],
        new int[9],
        new float[9],
        new long[9],
        new double[9],
        new String[9]
    };
    private static final Object[] KEYS = {new Object(), "text", 7, new Plain(), new Hashed(), new int[0], String.class};

    private KnownWork() {}

    static int all() {
        copyEachType();
        return cloneArrays() + copyOf() + hashCodes() + cloneObjects() + Worker.current() + NoThread.current();
    }

    /** 5 elements of each type: 5 x 34 bytes. */
    private static void copyEachType() {
        for (Object array : ARRAYS) {
            System.arraycopy(array, 1, array, 2, 5);
        }
    }

    /** 9 x 8 and 9 x 4 bytes. */
    private static int cloneArrays() {
        return ((long[]) ARRAYS[6]).clone().length + ARRAYS.clone().length;
    }

    /** 9, 3 and 2 references. */
    private static int copyOf() {
        return Arrays.copyOf(ARRAYS, 20).length
                + Arrays.copyOf(ARRAYS, 3, Object[].class).length
                + Arrays.copyOfRange(ARRAYS, 7, 30).length;
    }

    /** Four keys have an identity hash code. */
    private static int hashCodes() {
        int sum = 0;
        for (Object key : KEYS) {
            sum += key.hashCode();
        }
        return sum;
    }

    /** One native call, and no array. */
    private static int cloneObjects() {
        return new Plain().copy() == new Hashed().copy() ? 1 : 0;
    }

    /** Two copies that throw, one of them halfway, and a third exception without a stack trace. */
    static int failures() {
        int caught = 0;
        for (Object target : new Object[] {new Object[1], new String[KEYS.length]}) {
            try {
                System.arraycopy(KEYS, 1, target, 0, 3);
            } catch (ArrayIndexOutOfBoundsException | ArrayStoreException e) {
                caught++;
            }
        }
        return caught + new Quiet().getStackTrace().length;
    }

    private static class Plain implements Cloneable {
        Object copy() {
            try {
                return clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static final class Hashed extends Plain {
        @Override
        @SuppressWarnings("SuperCallToObjectMethod") // that call is the case under test
        public int hashCode() {
            return super.hashCode() + 1;
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        protected Object clone() {
            return this;
        }
    }

    private static final class Worker extends Thread {
        static int current() {
            return currentThread().getPriority();
        }
    }

    private static final class NoThread {
        static int current() {
            return Lookalike.currentThread() == null ? 0 : 1;
        }
    }

    private static final class Lookalike {
        static Thread currentThread() {
            return null;
        }
    }

    private static final class Quiet extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Quiet() {
            this("quiet");
        }

        Quiet(String message) {
            super(message, null, false, false);
        }
    }
}
