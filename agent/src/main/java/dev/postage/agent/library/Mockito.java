package dev.postage.agent.library;

import java.util.List;

/** Mockito's subclass mocks, which are proxies, and its inline mocks, which call an interceptor. */
final class Mockito implements Library, InlineMocks {
    private static final String PACKAGE = "org/mockito/internal/creation/bytebuddy/";
    private static final String INTERCEPTOR = PACKAGE + "MockMethodAdvice";
    private static final String HANDLE = "handle";
    private static final String METHOD_AND_ARGUMENTS =
            "Ljava/lang/reflect/Method;[Ljava/lang/Object;)Ljava/util/concurrent/Callable;";

    @Override
    public String name() {
        return "Mockito";
    }

    @Override
    public List<ClassPattern> proxyClasses() {
        return List.of(new ClassPattern("*$MockitoMock$*"));
    }

    @Override
    public List<RequiredMethod> requiredMethods() {
        return List.of(
                new RequiredMethod(INTERCEPTOR, HANDLE, "the metric calls does not count calls of inline mocks"));
    }

    @Override
    public boolean isInterceptor(String className) {
        return className.equals(INTERCEPTOR);
    }

    @Override
    public boolean isHandler(String name, String descriptor) {
        return (name.equals(HANDLE) || name.equals("handleStatic")) && descriptor.endsWith(METHOD_AND_ARGUMENTS);
    }

    @Override
    public boolean takesMock(String handler) {
        return handler.equals(HANDLE);
    }

    @Override
    public boolean callsHandler(String owner, String name, String descriptor) {
        return owner.startsWith(PACKAGE) && isHandler(name, descriptor);
    }
}
