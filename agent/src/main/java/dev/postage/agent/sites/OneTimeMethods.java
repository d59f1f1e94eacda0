package dev.postage.agent.sites;

import java.util.HashMap;
import java.util.Map;

/**
 * The methods whose work a JVM does once, or at a moment that the garbage collector picks. That work falls on whichever
 * test needs it first, so it is kept apart from a test's own cost. Methods of all supported JDKs are listed.
 */
public final class OneTimeMethods {
    /** The names of the methods, by the internal name of their class. */
    private static final Map<String, String[]> OF_JDK = new HashMap<>();

    static {
        classLoading();
        linking();
        reflection();
        localeData();
        cleanUp();
    }

    private OneTimeMethods() {}

    /** Whether a method is one of them. The name of its class has slashes. */
    public static boolean contains(String className, String name, String descriptor) {
        if (name.equals("<clinit>") || (name.equals("loadClass") && isLoadClass(descriptor))) {
            return true;
        }
        String[] names = OF_JDK.get(className);
        for (int i = 0; names != null && i < names.length; i++) {
            if (names[i].equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLoadClass(String descriptor) {
        return descriptor.equals("(Ljava/lang/String;)Ljava/lang/Class;")
                || descriptor.equals("(Ljava/lang/String;Z)Ljava/lang/Class;");
    }

    private static void classLoading() {
        add("java/lang/ClassLoader", "defineClass", "addClass", "checkPackageAccess", "findNative", "loadLibrary");
        add("jdk/internal/loader/BootLoader", "loadClass", "loadClassOrNull", "loadLibrary");
        add("java/security/Provider$Service", "getImplClass", "getDefaultConstructor");
        add("sun/security/jca/ProviderConfig", "getProvider");
        add("java/nio/charset/Charset", "lookup2");
    }

    private static void linking() {
        add(
                "java/lang/invoke/MethodHandleNatives",
                "linkCallSite",
                "linkDynamicConstant",
                "linkMethod",
                "linkMethodHandleConstant",
                "findMethodHandleType");
        add("java/lang/invoke/LambdaForm", "prepare", "compileToBytecode");
        add("java/lang/invoke/MethodHandle", "customize", "updateForm");
        add("java/lang/invoke/DirectMethodHandle", "makePreparedLambdaForm", "makePreparedFieldLambdaForm");
        add("java/lang/invoke/ClassSpecializer$Factory", "loadSpecies");
        add("java/lang/invoke/VarForm", "resolveMemberName");
        add("java/lang/ClassValue", "getFromHashMap");
    }

    private static void reflection() {
        add(
                "java/lang/Class",
                "newReflectionData",
                "privateGetDeclaredFields",
                "privateGetDeclaredMethods",
                "privateGetDeclaredConstructors",
                "privateGetPublicFields",
                "privateGetPublicMethods",
                "createAnnotationData",
                "getGenericInfo",
                "getEnumConstantsShared",
                "enumConstantDirectory",
                "getSimpleName0",
                "getCanonicalName0");
        add("java/lang/reflect/Method", "acquireMethodAccessor");
        add("java/lang/reflect/Constructor", "acquireConstructorAccessor");
        add("java/lang/reflect/Field", "acquireFieldAccessor", "acquireOverrideFieldAccessor", "declaredAnnotations");
        add("java/lang/reflect/Executable", "declaredAnnotations");
        add("java/lang/reflect/Proxy", "getProxyConstructor");
        add("jdk/internal/reflect/MethodAccessorGenerator", "generate");
        add("sun/reflect/generics/repository/ClassRepository", "computeSuperclass", "computeSuperInterfaces");
        add("sun/reflect/generics/repository/GenericDeclRepository", "computeTypeParameters");
        add("sun/reflect/generics/reflectiveObjects/LazyReflectiveObjectGenerator", "reifyBounds");
        add("java/io/ObjectStreamClass", "lookup", "getReflector", "computeDefaultSUID");
    }

    private static void localeData() {
        add("java/util/ResourceBundle", "getBundleImpl");
        add("sun/util/locale/provider/LocaleProviderAdapter", "forType", "findAdapter");
        add("sun/util/locale/provider/LocaleServiceProviderPool", "getPool", "findProviders");
        add("sun/util/locale/provider/JRELocaleProviderAdapter", "getLocaleResources");
        add("sun/util/locale/provider/LocaleResources", "getDecimalFormatSymbolsData", "getNumberPatterns");
        add("sun/util/locale/provider/LocaleResources", "getTimeZoneNames", "getZoneStrings", "getCalendarData");
        add("sun/util/locale/provider/TimeZoneNameUtility", "getZoneStrings", "retrieveDisplayNamesImpl");
        add("sun/util/calendar/ZoneInfoFile", "getZoneInfo0");
        add("java/time/zone/TzdbZoneRulesProvider", "provideRules");
        add("java/text/DateFormatSymbols", "initializeData");
        add("java/util/TimeZone", "setDefaultZone");
        add("java/util/Locale", "getFormatLocale", "getDisplayLocale");
    }

    private static void cleanUp() {
        add("java/lang/invoke/MethodType$ConcurrentWeakInternSet", "expungeStaleElements");
        add("jdk/internal/util/ReferencedKeyMap", "removeStaleReferences");
        add("java/util/WeakHashMap", "expungeStaleEntries");
        add("java/lang/WeakPairMap", "expungeStaleAssociations");
        add("java/lang/ThreadLocal$ThreadLocalMap", "expungeStaleEntry", "replaceStaleEntry", "cleanSomeSlots");
        add("java/io/ClassCache", "processQueue");
        add("sun/util/locale/LocaleObjectCache", "cleanStaleEntries");
        add("sun/util/locale/provider/LocaleResources", "removeEmptyReferences");
        add("java/util/logging/LogManager", "drainLoggerRefQueueBounded");
    }

    private static void add(String className, String... names) {
        String[] earlier = OF_JDK.getOrDefault(className, new String[0]);
        String[] all = new String[earlier.length + names.length];
        System.arraycopy(earlier, 0, all, 0, earlier.length);
        System.arraycopy(names, 0, all, earlier.length, names.length);
        OF_JDK.put(className, all);
    }
}
