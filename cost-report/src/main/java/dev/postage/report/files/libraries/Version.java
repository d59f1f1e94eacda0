package dev.postage.report.files.libraries;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.artifact.versioning.ComparableVersion;

/**
 * The version of a release, ordered as Maven orders it.
 *
 * @param text the version as the repository spells it
 */
public record Version(String text) implements Comparable<Version> {
    private static final Pattern NUMBERS = Pattern.compile("^[0-9]+(\\.[0-9]+)*");
    private static final Pattern MINOR = Pattern.compile("^[0-9]+(\\.[0-9]+)?");
    private static final Pattern DATE = Pattern.compile("(19|20)[0-9]{6}.*");

    /** A word, an optional separator and an optional number: {@code rc-1}, {@code jre11}, {@code groovy-4.0}. */
    private static final Pattern QUALIFIER = Pattern.compile("([a-z]+)(?:([._-]?)([0-9]+(?:\\.[0-9]+)*))?");

    private static final Set<String> PRE_RELEASE =
            Set.of("alpha", "beta", "milestone", "cr", "rc", "snapshot", "pre", "preview", "ea", "eap", "dev");

    /** Short for alpha, beta and milestone if a number follows. */
    private static final Set<String> PRE_RELEASE_LETTERS = Set.of("a", "b", "m");

    /** Qualifiers of ordinary releases and their patches. */
    private static final Set<String> ORDINARY =
            Set.of("final", "ga", "release", "sp", "sr", "sec", "patch", "fix", "hotfix", "build", "incubating");

    private static final Set<String> PLATFORMS = Set.of("jre", "jdk", "java");

    @Override
    public int compareTo(Version other) {
        return new ComparableVersion(text).compareTo(new ComparableVersion(other.text));
    }

    /**
     * The platform or edition that the release is built for, such as {@code jre11} or {@code android}; empty for a
     * plain release. A release of one variant does not succeed a release of another.
     */
    public String variant() {
        return qualifiers().stream()
                .filter(qualifier -> qualifier.group(1).length() > 1)
                .filter(qualifier ->
                        !PRE_RELEASE.contains(qualifier.group(1)) && !ORDINARY.contains(qualifier.group(1)))
                .map(qualifier -> namesPlatform(qualifier) ? qualifier.group() : qualifier.group(1))
                .collect(Collectors.joining("-"));
    }

    /**
     * Whether a qualifier names a platform. The number in {@code jre8} or {@code groovy-4.0} is a platform's; that in
     * {@code redhat-00002} counts builds.
     */
    private static boolean namesPlatform(MatchResult qualifier) {
        return qualifier.group(3) != null
                && (qualifier.group(2).isEmpty()
                        || qualifier.group(3).contains(".")
                        || PLATFORMS.contains(qualifier.group(1)));
    }

    /** Whether it is a date, such as {@code 20040616}, which Maven sorts after every ordinary version. */
    public boolean isDate() {
        return DATE.matcher(text).matches();
    }

    /** Whether it is an alpha, a release candidate, a snapshot or the like. */
    public boolean isPreRelease() {
        return qualifiers().stream()
                .anyMatch(qualifier -> PRE_RELEASE.contains(qualifier.group(1))
                        || (PRE_RELEASE_LETTERS.contains(qualifier.group(1)) && qualifier.group(3) != null));
    }

    /** This version without its qualifiers: {@code 33.1.0} for {@code 33.1.0-jre}. */
    public Version numbers() {
        return prefix(NUMBERS);
    }

    /** The first two numbers: {@code 33.1} for {@code 33.1.0-jre}. */
    public Version minor() {
        return prefix(MINOR);
    }

    private Version prefix(Pattern pattern) {
        return pattern.matcher(text)
                .results()
                .findFirst()
                .map(found -> new Version(found.group()))
                .orElse(this);
    }

    private List<MatchResult> qualifiers() {
        return QUALIFIER.matcher(text.toLowerCase(Locale.ROOT)).results().toList();
    }

    @Override
    public String toString() {
        return text;
    }
}
