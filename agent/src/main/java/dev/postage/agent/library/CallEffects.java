package dev.postage.agent.library;

/** Infers from their names what calls may do besides returning a result. Owners are internal names. Thread-safe. */
public final class CallEffects {
    private static final String SENDING =
            " send publish submit execute schedule signal notify release unpark interrupt ";
    private static final String FILE_CHANGES =
            " create delete mkdir mkdirs move copy rename write set newOutputStream newBufferedWriter ";
    private static final String CLOCKS = " now currentTimeMillis nanoTime random instant millis ";
    private static final String QUIET_LOGGING = " debug debugf debugv trace tracef tracev fine finer finest get is ";
    private static final String CHECKS = " check require assert validate verify not is has state ";
    private static final String PARSING = " parse compile read load from decode deserialize ";
    private static final String PLUMBING = " get put add size length charAt isEmpty iterator valueOf getClass ordinal ";

    private CallEffects() {}

    /** Whether a call discards the earlier contents of its receiver or an argument. */
    public static boolean overwrites(String name) {
        return startsWithAny(name, " clear fill reset ");
    }

    /** Whether a call may change or depend on something that cannot be reached from its operands. */
    public static boolean hasHiddenEffect(String owner, String name, boolean isStatic) {
        return owner.contains("ThreadLocal")
                || owner.endsWith("/Unsafe")
                || owner.endsWith("Handle")
                || (owner.equals("java/util/Date") && name.equals("<init>"))
                || (owner.equals("java/util/Calendar") && isStatic)
                || (owner.equals("java/util/GregorianCalendar") && name.equals("<init>"))
                || (owner.equals("java/lang/System") && name.equals("getProperties"))
                || owner.equals("java/util/function/LongSupplier")
                || name.endsWith("Async")
                || CLOCKS.contains(" " + name + " ")
                || startsWithAny(name, SENDING)
                || (name.equals("start") && owner.startsWith("java/lang/"))
                || (owner.equals("java/io/PrintStream") && name.startsWith("print"))
                || (Scaffolding.isLoggingLibrary(owner) && !startsWithAny(name, QUIET_LOGGING))
                || (isStatic && startsWithAny(name, " set put remove clear register "));
    }

    /** Whether a static method may change a library's static state, or return part of it. */
    public static boolean mayUseLibraryState(String owner, String name) {
        boolean ofLanguage = owner.startsWith("java/") || owner.startsWith("kotlin/") || owner.startsWith("scala/");
        return !ofLanguage && !startsWithAny(name, CHECKS);
    }

    /** Whether a call waits, rolls back or changes a file, after which no earlier result need still be valid. */
    public static boolean isBarrier(String owner, String name) {
        boolean ofFiles = owner.startsWith("java/io/File") || owner.equals("java/nio/file/Files");
        return owner.equals("java/io/FileOutputStream")
                || owner.equals("java/io/FileWriter")
                || startsWithAny(
                        name, ofFiles ? FILE_CHANGES : " sleep wait await park rollback setSchema setCatalog ");
    }

    /** Whether the class with this binary name is a library's logger. */
    public static boolean isLogger(String name) {
        return name.contains("Logger") && Scaffolding.isLoggingLibrary(name.replace('.', '/'));
    }

    /** Whether a call opens a file or a resource for reading. */
    public static boolean opens(String owner, String name) {
        return name.equals("<init>")
                ? owner.equals("java/io/FileInputStream") || owner.equals("java/io/FileReader")
                : " getResourceAsStream newInputStream newBufferedReader openStream ".contains(" " + name + " ");
    }

    /** Whether a call reads a whole file, with too few instructions to stand out by its cost. */
    public static boolean readsFile(String owner, String name) {
        return owner.equals("java/nio/file/Files") && " readString readAllBytes lines ".contains(" " + name + " ");
    }

    /** Whether a call may turn a text into an object. */
    public static boolean parses(String name) {
        boolean ofDefinition = name.endsWith("Schema") || name.endsWith("Template") || name.endsWith("Expression");
        return ofDefinition || " <init> create of ".contains(" " + name + " ") || startsWithAny(name, PARSING);
    }

    /** Whether a call is too cheap to watch. */
    public static boolean isPlumbing(String owner, String name) {
        return owner.equals("java/lang/StringBuilder")
                || owner.equals("java/util/Iterator")
                || (name.equals("<init>") && owner.endsWith("Exception"))
                || owner.equals("java/lang/Math")
                || owner.equals("java/lang/Character")
                || owner.equals("kotlin/jvm/internal/Intrinsics")
                || (owner.startsWith("java/") && (name.endsWith("Value") || PLUMBING.contains(" " + name + " ")));
    }

    /**
     * Whether a name starts with one of the words. Only whole words of the name count, so that {@code startsWith} does
     * not match {@code start}.
     */
    private static boolean startsWithAny(String name, String words) {
        for (int end = 1; end <= name.length(); end++) {
            if ((end == name.length() || name.charAt(end) < 'a')
                    && words.contains(" " + name.substring(0, end) + " ")) {
                return true;
            }
        }
        return false;
    }
}
