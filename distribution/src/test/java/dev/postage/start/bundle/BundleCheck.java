package dev.postage.start.bundle;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Holds a bundle against what Maven Central demands, before it is sent. */
public final class BundleCheck {
    private static final List<String> DEMANDED = List.of("name", "description", "url", "licenses", "developers", "scm");
    private static final Map<String, String> SUMS = Map.of(".md5", "MD5", ".sha1", "SHA-1");

    // Maven Central's free quota for a month; docs/design/releasing.md gives the source
    private static final int QUOTA_MB = 80;
    private static final int QUOTA_FILES = 1000;
    private static final int BYTES_PER_MB = 1_000_000;

    private final Map<String, byte[]> files = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();

    private BundleCheck(Path bundle) throws IOException {
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(file -> !file.isDirectory()).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    files.put(entry.getName(), in.readAllBytes());
                }
            }
        }
    }

    /** Prints what is wrong with the bundle that is named and ends with 1, or says that it is complete. */
    public static void main(String[] arguments) throws Exception {
        List<String> faults = faults(Path.of(arguments[0]));
        faults.forEach(fault -> System.err.println("bundle: " + fault));
        if (!faults.isEmpty()) {
            System.exit(1);
        }
        System.out.println("bundle: " + arguments[0] + " holds all that Maven Central demands");
        System.out.println("bundle: " + new BundleCheck(Path.of(arguments[0])).quotaUsage());
    }

    /** What is missing or wrong, a sentence each. */
    static List<String> faults(Path bundle)
            throws IOException, ParserConfigurationException, SAXException, NoSuchAlgorithmException {
        BundleCheck check = new BundleCheck(bundle);
        List<String> poms = check.files.keySet().stream()
                .filter(name -> name.endsWith(".pom"))
                .toList();
        if (poms.isEmpty()) {
            check.faults.add("no .pom found, expected at least one");
        }
        for (String pom : poms) {
            check.pom(pom);
        }
        for (String file : check.files.keySet()) {
            if (file.matches(".*\\.(pom|jar)")) {
                check.signatureAndSums(file);
            }
        }
        if (check.sizeMb() > QUOTA_MB || check.files.size() > QUOTA_FILES) {
            check.faults.add(check.quotaUsage() + ". Publish less, or ask Sonatype for a higher quota");
        }
        return check.faults;
    }

    private String quotaUsage() {
        return "the release has " + sizeMb() + " MB in " + files.size() + " files, and Maven Central allows " + QUOTA_MB
                + " MB and " + QUOTA_FILES + " files a month";
    }

    /** Unpacked, and rounded up. */
    private long sizeMb() {
        long bytes =
                files.values().stream().mapToLong(content -> content.length).sum();
        return (bytes + BYTES_PER_MB - 1) / BYTES_PER_MB;
    }

    private void pom(String file) throws IOException, ParserConfigurationException, SAXException {
        Element project = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new java.io.ByteArrayInputStream(files.get(file)))
                .getDocumentElement();
        for (String name : DEMANDED) {
            if (text(project, name).isEmpty()) {
                faults.add(file + " has no <" + name + ">");
            }
        }
        if (new String(files.get(file), StandardCharsets.UTF_8).matches("(?s).*(\\$\\{|-SNAPSHOT).*")) {
            faults.add(file + " has a ${property} or a SNAPSHOT, expected final values");
        }
        if (!text(project, "packaging").equals("pom")) {
            String start = file.substring(0, file.length() - ".pom".length());
            List.of(".jar", "-sources.jar", "-javadoc.jar").forEach(end -> present(start + end));
        }
    }

    private static String text(Element project, String name) {
        for (Node node = project.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node.getNodeName().equals(name)) {
                return node.getTextContent().strip();
            }
        }
        return "";
    }

    private void signatureAndSums(String file) throws NoSuchAlgorithmException {
        present(file + ".asc");
        for (Map.Entry<String, String> sum : SUMS.entrySet()) {
            byte[] digest = MessageDigest.getInstance(sum.getValue()).digest(files.get(file));
            if (present(file + sum.getKey())
                    && !new String(files.get(file + sum.getKey()), StandardCharsets.US_ASCII)
                            .startsWith(HexFormat.of().formatHex(digest))) {
                faults.add(file + sum.getKey() + " is not the sum of " + file);
            }
        }
    }

    private boolean present(String file) {
        if (!files.containsKey(file)) {
            faults.add(file + " is missing");
        }
        return files.containsKey(file);
    }
}
