package dev.postage.junit.samples;

import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;

/** An aspect for AspectJ's load-time weaver, whose cost shows how large the heap is. */
@Aspect
public class Audit {
    private byte[] entry = {};

    /** Allocates 1,000 bytes for each whole gigabyte of the heap. */
    @Before("execution(* allocate())")
    public void log() {
        entry = new byte[(int) (Runtime.getRuntime().maxMemory() >> 30) * 1000];
    }

    /** The last entry's size in bytes. */
    public int size() {
        return entry.length;
    }
}
