package dev.postage.agent.library;

/** Where JPA providers and Spring Data look up entities. Class names are internal names. */
public final class LookUps {
    private static final String SPRING_DATA = "org/springframework/data/repository/";

    private LookUps() {}

    /** Whether some methods of a class are {@linkplain #isLookUp look-ups}. */
    public static boolean areMadeBy(String className) {
        return className.equals("org/hibernate/internal/SessionImpl")
                || className.equals("org/eclipse/persistence/internal/jpa/EntityManagerImpl")
                || className.equals("org/apache/openjpa/persistence/EntityManagerImpl")
                || (className.startsWith(SPRING_DATA) && className.endsWith("QueryExecutorMethodInterceptor"));
    }

    /** Whether a method of such a class is one. */
    public static boolean isLookUp(String method) {
        return method.equals("find") || method.equals("get") || method.equals("invoke");
    }

    /** Whether the mocks of a type, or of its subtypes, may answer reads. MyBatis needs no supertype for a mapper. */
    public static boolean areDeclaredBy(String className) {
        return className.equals(SPRING_DATA + "Repository")
                || className.endsWith("/persistence/EntityManager")
                || className.startsWith("org/apache/ibatis/")
                || className.startsWith("org/jdbi/")
                || className.equals("org/springframework/jdbc/core/JdbcOperations")
                || className.equals("org/springframework/web/client/RestOperations")
                || (className.endsWith("Mapper") && !className.contains("jackson/"));
    }
}
