package dev.postage.agent.threads;

import io.netty.channel.epoll.EpollEventArray;
import io.netty.channel.epoll.Native;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.Constructor;

/** Waits as Netty's epoll event loop does. A real event loop would subtract the time that has passed from its timeouts. */
public final class EpollCases {
    /** Whether the native library on the class path fits this machine. */
    static final boolean AVAILABLE = System.getProperty("os.name").equals("Linux")
            && System.getProperty("os.arch").equals("amd64");

    private EpollCases() {}

    @SuppressWarnings("deprecation") // the method that replaces epollWait is not public
    @Costs(waits = 1, micros = 2_500)
    public static void waitsInEpoll() throws IOException, ReflectiveOperationException {
        FileDescriptor epoll = Native.newEpollCreate();
        FileDescriptor timer = watched(epoll, Native.newTimerFd());
        FileDescriptor wakeUp = watched(epoll, Native.newEventFd());
        Constructor<EpollEventArray> array = EpollEventArray.class.getDeclaredConstructor(int.class);
        array.setAccessible(true);
        EpollEventArray events = array.newInstance(2);
        Native.epollWait(epoll, events, timer, 0, 2_500_000);
        Native.epollWait(epoll, events, timer, 0, 0);
        Native.eventFdWrite(wakeUp.intValue(), 1);
        Native.epollWait(epoll, events, timer, 3_600, 0);
    }

    private static FileDescriptor watched(FileDescriptor epoll, FileDescriptor file) throws IOException {
        Native.epollCtlAdd(epoll.intValue(), file.intValue(), Native.EPOLLIN | Native.EPOLLET);
        return file;
    }
}
