package dev.postage.agent.natives;

/** A JNI library whose methods are called from other classes, as those of zstd-jni, lz4 and Netty are. */
class JniLibrary {
    /** @throws IllegalArgumentException if the number is negative */
    static native int twice(int number);

    /** A Java overload of a native method. */
    static int twice(String number) {
        return number.length();
    }

    static native int inherited();

    /** Only called by reflection and through a method handle. */
    static native int indirect();

    private native int secret();

    int own() {
        return secret();
    }

    static class Child extends JniLibrary {}

    static final class Grandchild extends Child {
        static int call() {
            return inherited();
        }
    }

    static final class Nestmate {
        static int call(JniLibrary library) {
            return library.secret();
        }
    }
}
