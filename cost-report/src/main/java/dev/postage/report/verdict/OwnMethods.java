package dev.postage.report.verdict;

import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.function.Predicate;

/** Matches the program's own methods, as opposed to those of its libraries and the JDK. */
final class OwnMethods implements Predicate<MethodKey> {
    private final Owners owners = Owners.standard();
    private final List<String> packages;

    /** @param conditions tell which packages are the program's; classes in no package always are */
    OwnMethods(Fingerprint conditions) {
        this.packages = List.of(
                conditions.entries().getOrDefault(Fingerprint.PACKAGES, "").split(" "));
    }

    @Override
    public boolean test(MethodKey method) {
        String name = method.className();
        // a baseline's sum of a package has no descriptor, and a delivery point may lie in the JDK
        if (method.descriptor().isEmpty() || owners.ownerOf(name).equals(Owners.JDK)) {
            return false;
        }
        return name.indexOf('.') < 0 || packages.stream().anyMatch(own -> name.startsWith(own + "."));
    }
}
