package dev.postage.agent.memory;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;

/** Drops a thousand direct buffers, and waits until the JDK has freed them. */
public final class DroppingBuffers {
    private DroppingBuffers() {}

    public static void main(String[] arguments) throws InterruptedException {
        for (int i = 0; i < 1000; i++) {
            ByteBuffer.allocateDirect(1).put((byte) 1);
        }
        System.gc();
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            while (pool.getCount() > 100) {
                Thread.sleep(10);
            }
        }
    }
}
