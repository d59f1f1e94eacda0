package dev.postage.agent.collect.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.SortedMap;
import java.util.StringTokenizer;
import java.util.TreeSet;

/**
 * Adds to the fingerprint which JIT compiler was in use and which intrinsics were disabled. It asks the JVM at exit,
 * because a flag on the command line may have been overridden by a later flag, by a file or by the JVM itself.
 *
 * @param vmInfo the property {@code java.vm.info} before the program could change it
 */
record CompilerSettings(String vmInfo) {
    private static final String[] INTRINSIC_CONTROLS = {
        "ControlIntrinsic", "CompileCommand", "CompileCommandFile", "CompilerDirectivesFile"
    };

    /** Adds {@code jvm.compiler} ({@code none}, {@code C1} or {@code any}) and {@code jvm.intrinsics.off}. */
    void describe(SortedMap<String, String> entries) {
        HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        entries.put("jvm.compiler", vm == null ? "any" : compiler(vm));
        entries.put(
                "jvm.intrinsics.off",
                vm == null || mayEnableIntrinsics(vm) ? "" : sorted(value(vm, "DisableIntrinsic")));
    }

    private String compiler(HotSpotDiagnosticMXBean vm) {
        if (value(vm, "UseCompiler").equals("false") && neverCompiled(vm)) {
            return "none";
        }
        boolean firstOnly = value(vm, "TieredCompilation").equals("true")
                && value(vm, "CompilationMode").equals("default")
                && value(vm, "TieredStopAtLevel").equals("1");
        return firstOnly ? "C1" : "any";
    }

    // A VM whose code cache is full turns the compiler off as well, when much has been compiled.
    private boolean neverCompiled(HotSpotDiagnosticMXBean vm) {
        return vmInfo.startsWith("interpreted mode")
                || value(vm, "TieredStopAtLevel").equals("0")
                || vm.getVMOption("UseCompiler").getOrigin() == VMOption.Origin.VM_CREATION;
    }

    private static boolean mayEnableIntrinsics(HotSpotDiagnosticMXBean vm) {
        for (String option : INTRINSIC_CONTROLS) {
            String value = value(vm, option).toLowerCase(Locale.ROOT);
            // a command to the compiler may be about anything else; what a file says is not looked at
            if (option.equals("CompileCommand") ? value.contains("intrinsic") : !value.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * The option's value; empty for a locked option, which the JVM reports as unknown and which cannot have been set.
     */
    private static String value(HotSpotDiagnosticMXBean vm, String option) {
        try {
            return vm.getVMOption(option).getValue();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    static String sorted(String names) {
        if (isSorted(names.concat(",").toCharArray())) {
            return names;
        }
        TreeSet<String> sorted = new TreeSet<>();
        // an option given twice has both values, on a line each
        for (StringTokenizer each = new StringTokenizer(names, ", \t\n\r\f"); each.hasMoreTokens(); ) {
            sorted.add(each.nextToken());
        }
        return String.join(",", sorted);
    }

    /**
     * Checks names that each end in a comma. Postage passes hundreds in order, and sorting is slow in instrumented
     * code.
     */
    private static boolean isSorted(char[] names) {
        int before = -1;
        int start = 0;
        for (int i = 0; i < names.length; i++) {
            if (names[i] < ','
                    || (names[i] == ',' && (i == start || (before >= 0 && !precedes(names, before, start))))) {
                return false;
            }
            if (names[i] == ',') {
                before = start;
                start = i + 1;
            }
        }
        return true;
    }

    private static boolean precedes(char[] names, int one, int other) {
        int i = 0;
        while (names[one + i] == names[other + i] && names[one + i] != ',') {
            i++;
        }
        return names[one + i] < names[other + i];
    }
}
