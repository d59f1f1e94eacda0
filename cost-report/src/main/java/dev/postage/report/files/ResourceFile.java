package dev.postage.report.files;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * A project's resource in XML, YAML or the format of properties.
 *
 * @param name without its folder
 * @param text its bytes, read as ISO 8859-1
 */
public record ResourceFile(String name, String text) {
    /**
     * Matches a setting in XML, as in {@code persistence.xml}, {@code hibernate.cfg.xml} and Spring's bean definitions.
     */
    private static final Pattern XML_SETTING = Pattern.compile(
            "<(?:property|prop|entry)"
                    + "(?=[^>]*\\s(?:name|key)\\s*=\\s*[\"']([^\"']*))(?:(?=[^>]*\\svalue\\s*=\\s*[\"']([^\"']*)))?[^>]*>([^<]*)");

    /**
     * The settings of each of its documents, by keys with dots and without brackets or quotes; none if it is malformed.
     */
    public List<Map<String, String>> settings() {
        try {
            if (name.endsWith(".xml")) {
                return List.of(inXml());
            }
            return name.endsWith(".properties") ? inProperties() : inYaml();
        } catch (IOException | YAMLException | IllegalArgumentException _) {
            return List.of();
        }
    }

    /** Its text, if it is XML, without the comments. */
    public String withoutXmlComments() {
        return text.replaceAll("(?s)<!--.*?-->", "");
    }

    private Map<String, String> inXml() {
        Map<String, String> settings = new HashMap<>();
        for (Matcher found = XML_SETTING.matcher(withoutXmlComments()); found.find(); ) {
            put(settings, found.group(1), found.group(2) == null ? found.group(3) : found.group(2));
        }
        return settings;
    }

    private List<Map<String, String>> inProperties() throws IOException {
        List<Map<String, String>> documents = new ArrayList<>();
        for (String document : text.split("(?m)^[#!]---$", 0)) {
            Properties properties = new Properties();
            properties.load(new StringReader(document));
            Map<String, String> settings = new HashMap<>();
            properties.forEach((key, value) -> put(settings, key.toString(), value.toString()));
            documents.add(settings);
        }
        return documents;
    }

    private List<Map<String, String>> inYaml() {
        List<Map<String, String>> documents = new ArrayList<>();
        // YAML forbids some of the characters that UTF-8 turns into, and no key needs any of them
        String ascii = text.replaceAll("[^\\p{ASCII}]", "");
        for (Node document : new Yaml().composeAll(new StringReader(ascii))) {
            Map<String, String> settings = new HashMap<>();
            flatten("", document, new HashSet<>(), settings);
            documents.add(settings);
        }
        return documents;
    }

    /** Visits each mapping once, since aliases can repeat it without end. */
    private static void flatten(String key, Node node, Set<Node> seen, Map<String, String> settings) {
        if (node instanceof ScalarNode value) {
            put(settings, key, value.getValue());
        } else if (node instanceof MappingNode mapping && seen.add(mapping)) {
            for (NodeTuple child : mapping.getValue()) {
                if (child.getKeyNode() instanceof ScalarNode name) {
                    flatten(
                            key.isEmpty() ? name.getValue() : key + "." + name.getValue(),
                            child.getValueNode(),
                            seen,
                            settings);
                }
            }
        }
    }

    private static void put(Map<String, String> settings, String key, String value) {
        settings.put(key.replaceAll("\\.?\\[", ".").replaceAll("[]\"]", ""), value.strip());
    }
}
