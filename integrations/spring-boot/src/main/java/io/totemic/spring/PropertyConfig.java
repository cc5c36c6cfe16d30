/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.totemic.Spelling;
import io.totemic.embedded.ApplicationConfig;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.node.SettingNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts the properties below {@code totemic.cluster} and {@code totemic.settings} to the node's settings. Spring
 * passes the keys of a map as they were spelt, and the environment has no dashes and makes a dot of each underscore.
 */
final class PropertyConfig {
    private final PropertyNames names = new PropertyNames();
    private final Map<String, Object> values = new TreeMap<>();

    private PropertyConfig() {}

    static Config of(final TotemicProperties properties) {
        final PropertyConfig config = new PropertyConfig();
        // Spring stops the node after the last request. A hook of the JVM would do so at once.
        config.values.put("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook", "off");
        Optional.ofNullable(properties.nodeId()).ifPresent(id -> config.values.put("totemic.node-id", id.toString()));
        Optional.ofNullable(properties.prefix()).ifPresent(prefix -> config.values.put("totemic.prefix", prefix));
        properties.cluster().forEach(config::addToCluster);
        properties.settings().forEach(config::addSetting);
        if (properties.http().clientTokenFile() != null) {
            config.values.putIfAbsent(ProxyLock.EXPECTED, "on");
        }
        return ((ConfigObject) withLists(ConfigFactory.parseMap(config.values, "Spring properties")
                        .root()))
                .toConfig();
    }

    /** {@code application.conf} and the system properties, without those that Spring has read. */
    static Config ofApplication() {
        final PropertyNames names = new PropertyNames();
        Config overrides = ConfigFactory.defaultOverrides();
        for (final String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith("totemic.") && PropertyNames.isProperty(name) && !name.equals("totemic.node-id")) {
                final String path = ConfigUtil.joinPath(name.split("\\."));
                // The defaults of the actor system bring system properties back, and the node would call them unknown.
                overrides = name.startsWith(SettingNames.CLUSTER)
                                || names.settingOf(name).isPresent()
                        ? overrides.withoutPath(path)
                        : overrides.withValue(path, ConfigValueFactory.fromAnyRef(null));
            }
        }
        return ApplicationConfig.load(overrides);
    }

    /** Whether {@link #ofApplication} has nodes, or says where they are found. */
    static boolean applicationNamesCluster() {
        final Config all = ofApplication()
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve();
        return all.hasPath("totemic.cluster.nodelist")
                || !all.getString("totemic.discovery.dns.name").isEmpty()
                || !all.getString("totemic.corosync-conf").isEmpty();
    }

    /** The node reports a key that it does not know. */
    private void addToCluster(final String key, final String value) {
        final String name = SettingNames.CLUSTER + key;
        final Optional<String> known = names.settingOf(name);
        if (known.isPresent() || !PropertyNames.isServiceLink(name, value)) {
            add(known.map(setting -> withIndexesOf(name, setting)).orElse(name), value);
        }
    }

    private void addSetting(final String key, final String value) {
        final String name = "totemic." + key;
        final String setting = names.settingOf(name)
                .orElseThrow(() -> new IllegalStateException(names.unknown(PropertyNames.SETTINGS + key)));
        final String path = withIndexesOf(name, setting);
        final Config reference = ConfigFactory.defaultReference();
        if (path.equals(setting) && reference.hasPath(path) && reference.getValue(path) instanceof ConfigList) {
            add(
                    path,
                    Arrays.stream(value.split(","))
                            .map(String::strip)
                            .filter(each -> !each.isEmpty())
                            .toList());
        } else {
            add(path, value);
        }
    }

    /** Spring lists the sources by their precedence, so the first spelling of a setting counts, and of a list too. */
    private void add(final String path, final Object value) {
        final boolean isReplaced = values.entrySet().stream()
                .anyMatch(given -> (given.getValue() instanceof List<?> && path.startsWith(given.getKey() + "."))
                        || (value instanceof List<?> && given.getKey().startsWith(path + ".")));
        if (!isReplaced) {
            values.putIfAbsent(path, value);
        }
    }

    /** For {@code node.0.ring0.addr} and {@code node.ring0_addr}, this is {@code node.0.ring0_addr}. */
    private static String withIndexesOf(final String given, final String setting) {
        final Map<String, String> indexAfter = new TreeMap<>();
        final StringBuilder letters = new StringBuilder();
        for (final String part : given.split("[.\\[\\]]+")) {
            if (part.matches("\\d+")) {
                indexAfter.put(letters.toString(), part);
            } else {
                letters.append(Spelling.lettersOf(part));
            }
        }
        final List<String> parts = new ArrayList<>();
        letters.setLength(0);
        for (final String part : setting.split("\\.")) {
            parts.add(part);
            Optional.ofNullable(indexAfter.get(
                            letters.append(Spelling.lettersOf(part)).toString()))
                    .ifPresent(parts::add);
        }
        return String.join(".", parts);
    }

    /** Spring gives a list of YAML as keys that are numbers. */
    private static ConfigValue withLists(final ConfigValue value) {
        if (!(value instanceof ConfigObject object)) {
            return value;
        }
        if (object.keySet().stream().allMatch(key -> key.matches("\\d{1,9}"))) {
            return ConfigValueFactory.fromIterable(object.keySet().stream()
                    .sorted(Comparator.comparingInt(Integer::parseInt))
                    .map(key -> withLists(object.get(key)))
                    .toList());
        }
        ConfigObject converted = object;
        for (final String key : object.keySet()) {
            converted = converted.withValue(key, withLists(object.get(key)));
        }
        return converted;
    }
}
