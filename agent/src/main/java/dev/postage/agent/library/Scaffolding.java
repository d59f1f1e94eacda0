package dev.postage.agent.library;

import java.util.Set;

/** Recognises the code that only tests run, and some kinds of calls. Class names are internal names. Thread-safe. */
public final class Scaffolding {
    /** The classes through which other code reaches mocks, the test runner's output stream or a test's polling. */
    private static final ClassPattern[] ENTRIES = patterns("""
            *$MockitoMock$* org/mockito/internal/creation/bytebuddy/MockMethod*
            org/mockito/internal/creation/bytebuddy/access/* org/mockito/internal/creation/bytebuddy/inject/*
            org/mockito/internal/creation/proxy/* org/mockito/internal/creation/cglib/*
            io/mockk/proxy/jvm/advice/* io/mockk/proxy/jvm/dispatcher/JvmMockKDispatcher
            *$$$EasyMock$* org/easymock/internal/ObjectMethodsFilter org/easymock/internal/ClassProxyFactory$Mock*
            *$SpockMock$* org/spockframework/mock/runtime/*
            org/apache/maven/surefire/api/report/ConsoleOutputCapture$*
            org/apache/maven/surefire/report/ConsoleOutputCapture$*
            org/gradle/internal/io/LinePerThreadBufferingOutputStream org/junit/platform/launcher/core/StreamInterceptor
            org/springframework/boot/test/system/OutputCapture$* org/awaitility/core/ConditionAwaiter$*
            """);

    /** For each mocking library, a method that runs once for each call of a mock. */
    private static final String MOCK_HANDLERS = words("""
            org/mockito/internal/handler/MockHandlerImpl handle io/mockk/impl/stub/MockKStub handleInvocation
            org/easymock/internal/MockInvocationHandler invoke org/spockframework/mock/runtime/MockController handle
            """);

    private static final ClassPattern[] TEST_TOOLS = patterns("""
            java/* jdk/* sun/* [* kotlin/* scala/* groovy/* org/codehaus/groovy/* org/apache/groovy/*
            junit/* org/junit/* org/testng/* org/spockframework/* spock/* io/kotest/* net/jqwik/*
            org/assertj/* org/hamcrest/* com/google/common/truth/* org/skyscreamer/* org/xmlunit/* org/awaitility/*
            org/mockito/* io/mockk/* org/easymock/* org/objenesis/* net/bytebuddy/* io/restassured/*
            org/testcontainers/* org/springframework/mock/* org/springframework/test/* org/springframework/boot/test/*
            """);

    /** The main code may return these, and leave their work to its caller. */
    private static final ClassPattern[] LAZY = patterns("""
            java/util/stream/* java/util/function/* java/util/Iterator java/io/InputStream java/io/OutputStream
            java/io/Reader java/io/Writer java/io/Object*
            """);

    private static final ClassPattern[] FORWARDING = patterns("""
            java/sql/* javax/sql/* java/net/* java/lang/reflect/Method org/springframework/jdbc/* org/dbunit/*
            org/flywaydb/* liquibase/*
            """);

    private static final String SET_UP_ANNOTATIONS = words("""
            Lorg/junit/Before; Lorg/junit/After; Lorg/junit/jupiter/api/BeforeEach; Lorg/junit/jupiter/api/AfterEach;
            Lorg/testng/annotations/BeforeMethod; Lorg/testng/annotations/AfterMethod;
            Lio/cucumber/java/Before; Lio/cucumber/java/After; Lnet/jqwik/api/lifecycle/BeforeTry;
            Lorg/junit/BeforeClass; Lorg/junit/AfterClass;
            Lorg/junit/jupiter/api/BeforeAll; Lorg/junit/jupiter/api/AfterAll;
            Lorg/testng/annotations/BeforeClass; Lorg/testng/annotations/AfterClass;
            Lorg/testng/annotations/BeforeGroups; Lorg/testng/annotations/AfterGroups;
            Lorg/testng/annotations/BeforeTest; Lorg/testng/annotations/AfterTest;
            Lorg/testng/annotations/BeforeSuite; Lorg/testng/annotations/AfterSuite;
            Lio/cucumber/java/BeforeAll; Lio/cucumber/java/AfterAll;
            Lnet/jqwik/api/lifecycle/BeforeContainer; Lnet/jqwik/api/lifecycle/AfterContainer;
            """);

    private static final ClassPattern[] FIXTURE_NAMES = patterns("*Test* *IT *Spec Abstract* *Base* *Support *Fixture");

    /** The names of set-up methods in JUnit 3, Spock, JUnit 4's rules and Jupiter's extensions. */
    private static final String SET_UP_NAMES = words("""
            setUp tearDown setup cleanup setupSpec cleanupSpec $spock_initializeFields $spock_initializeSharedFields
            before after starting finished beforeAll afterAll beforeEach afterEach
            """);

    /** Each is named in full, because a project may call a package of its own {@code logging}. */
    private static final ClassPattern[] LOGGING_LIBRARIES = patterns("""
            java/util/logging/* java/lang/System$Logger *org/slf4j/* *ch/qos/logback/* *org/apache/log4j/*
            *org/apache/logging/log4j/* *org/apache/commons/logging/* *org/jboss/logging/* org/jboss/logmanager/*
            com/google/common/flogger/* org/tinylog/* org/pmw/tinylog/* io/github/oshai/kotlinlogging/* mu/KLogger
            com/typesafe/scalalogging/* akka/event/Logging* org/apache/pekko/event/Logging* io/quarkus/logging/*
            io/vertx/core/logging/* io/vertx/core/impl/logging/* io/vertx/core/internal/logging/*
            *io/netty/util/internal/logging/* org/apache/juli/logging/* org/apache/ibatis/logging/* liquibase/logging/*
            org/gradle/api/logging/* org/apache/maven/plugin/logging/* org/codehaus/plexus/logging/*
            """);

    private static final ClassPattern[] LOG_METHODS =
            patterns("trace* debug* info* warn* error* fatal* severe fine* config log at* getLog*");

    private static final String POLLING = words("""
            take takeFirst poll pollFirst relaxedPoll drainTo receive sleep park parkNanos yield
            onSpinWait wait await awaitNanos acquire tryAcquire readLine readUTF readObject
            """);

    private static final ClassPattern[] RECORD_PLUMBING = patterns("""
            java.lang.invoke.* java.lang.runtime.* sun.invoke.* java.lang.Class java.util.Objects
            """);

    private Scaffolding() {}

    /** Whether all work in and below the methods of a class is scaffolding, until they call the main code. */
    public static boolean isEntry(String className) {
        return matches(ENTRIES, className) || (className.indexOf('/') > 0 && has(MOCK_HANDLERS, className));
    }

    /** Whether a method of such a class runs once for each call of a mock. */
    public static boolean answersMock(String className, String method) {
        return has(MOCK_HANDLERS, className + " " + method);
    }

    /** Whether a class belongs to a language or a testing library. */
    public static boolean isTestTool(String className) {
        return matches(TEST_TOOLS, className);
    }

    /** Whether a library's class implements interfaces of the main code, such as repositories. */
    public static boolean implementsMainCode(String className) {
        return className.equals("org/springframework/aop/framework/JdkDynamicAopProxy")
                || className.equals("org/apache/ibatis/binding/MapperProxy");
    }

    /** Whether a test's call may do the main code's work without entering it. */
    public static boolean mayRunProduction(String owner, boolean isStatic) {
        return !isTestTool(owner) || (!isStatic && matches(LAZY, owner));
    }

    /** Whether tests use a class both to prepare data and to pass on the main code's calls. */
    public static boolean mayForward(String owner) {
        return matches(FORWARDING, owner);
    }

    /** Whether a method of the test code runs before or after tests. Annotations are descriptors. */
    public static boolean isSetUp(Set<String> annotations, String name) {
        for (String annotation : annotations) {
            if (has(SET_UP_ANNOTATIONS, annotation)) {
                return true;
            }
        }
        return annotations.isEmpty() && has(SET_UP_NAMES, name);
    }

    /** Whether a call goes to a logging library, or prints a line. */
    public static boolean logs(String owner, String method) {
        return owner.equals("java/io/PrintStream")
                ? method.startsWith("print")
                : isLoggingLibrary(owner) && matches(LOG_METHODS, method);
    }

    /** Whether a class belongs to one of the logging libraries that the agent knows. */
    public static boolean isLoggingLibrary(String className) {
        return matches(LOGGING_LIBRARIES, className);
    }

    /** Whether a call may build the message of a log line. */
    public static boolean formats(String owner, String method) {
        return owner.equals("java/lang/invoke/StringConcatFactory")
                || (owner.equals("java/lang/String") && method.startsWith("format"));
    }

    /** Whether a class that declares no test may be the superclass or the outer class of some. */
    public static boolean mayHoldFixtures(String className) {
        String name = className.substring(className.lastIndexOf('/') + 1);
        return !name.contains("$") && matches(FIXTURE_NAMES, name);
    }

    /** Whether a call may begin a turn of a loop that waits or polls for input. */
    public static boolean polls(String owner, String method) {
        if (owner.startsWith("java/util/") && !owner.startsWith("java/util/concurrent/")) {
            // algorithms drain such queues too
            return false;
        }
        boolean network = owner.contains("Socket") || owner.endsWith("/Selector");
        return has(POLLING, method) || (network && has(" accept read select selectNow ", method));
    }

    /** Whether the class with this binary name only links a record's generated methods to its components. */
    public static boolean runsRecordMethods(String binaryName) {
        return matches(RECORD_PLUMBING, binaryName);
    }

    private static String words(String text) {
        return " " + text.replace('\n', ' ').trim() + " ";
    }

    private static boolean has(String words, String word) {
        return words.contains(" " + word + " ");
    }

    private static ClassPattern[] patterns(String text) {
        String[] words = words(text).trim().split(" ", -1);
        ClassPattern[] patterns = new ClassPattern[words.length];
        for (int i = 0; i < words.length; i++) {
            patterns[i] = new ClassPattern(words[i]);
        }
        return patterns;
    }

    private static boolean matches(ClassPattern[] patterns, String name) {
        for (ClassPattern pattern : patterns) {
            if (pattern.matches(name)) {
                return true;
            }
        }
        return false;
    }
}
