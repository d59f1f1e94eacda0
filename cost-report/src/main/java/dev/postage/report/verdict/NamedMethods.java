package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that the methods which {@code inside} names are still counted. */
final class NamedMethods {
    private NamedMethods() {}

    /**
     * The named methods that the messages ran in the baseline and do not run now. Empty if as many other named methods
     * have begun to run, since the user has then listed the old and the new name.
     */
    static List<String> lost(Recorded before, Cost now) {
        List<String> lost = new ArrayList<>();
        int gained = 0;
        for (String name : now.runs().fingerprint().inside().orElse("").split(" ", -1)) {
            boolean ran = isAmong(name, before.methods().keySet());
            boolean runs = isAmong(name, now.methods().keySet());
            if (ran && !runs) {
                lost.add(name);
            } else if (runs && !ran) {
                gained++;
            }
        }
        return lost.size() > gained ? lost : List.of();
    }

    /** @param name as {@code package.Class#method}, perhaps with a descriptor */
    private static boolean isAmong(String name, Set<MethodKey> methods) {
        for (MethodKey method : methods) {
            String qualified = method.qualifiedName();
            if (name.equals(qualified) || name.equals(qualified + method.descriptor())) {
                return true;
            }
        }
        return false;
    }
}
