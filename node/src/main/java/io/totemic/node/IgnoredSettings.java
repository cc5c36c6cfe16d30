/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.totemic.Spelling;
import io.totemic.log.NodeLoggers;
import io.totemic.settings.ClaimedLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Finds settings below {@code totemic} that have no effect. They are warned of and not refused, because an application
 * that has one must still start after an upgrade.
 */
final class IgnoredSettings {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    /** Read as system properties, and so never from a file. */
    private static final Set<String> PROPERTIES = Set.of(ClaimedLevel.PROPERTY, "totemic.home", "totemic.seed");

    private final SettingNames names;
    private final List<String> findings = new ArrayList<>();

    private IgnoredSettings(final SettingNames names) {
        this.names = names;
    }

    static void warnOf(final Config config, final ClassLoader loader) {
        in(config, loader).forEach(finding -> MAIN.warn("{}", finding));
    }

    /** For a configuration that may be incomplete or wrong in any way. */
    static void warnOfReloaded(final Config config, final ClassLoader loader) {
        try {
            warnOf(config.withFallback(ConfigFactory.defaultReference(loader)).resolve(), loader);
        } catch (final ConfigException wrong) {
            MAIN.debug("The reload will refuse this configuration: {}", wrong.getMessage());
        }
    }

    /** A sentence for each, with its origin but without its value, which may be a key. */
    static List<String> in(final Config config, final ClassLoader loader) {
        final IgnoredSettings ignored = new IgnoredSettings(new SettingNames(loader));
        ignored.visit("totemic", config.getValue("totemic"));
        if (config.getValue("totemic.corosync-conf").unwrapped() instanceof String file
                && !file.isEmpty()
                && !config.getValue("totemic.cluster")
                        .equals(SettingNames.defaults(loader).getValue("totemic.cluster"))) {
            ignored.findings.add("totemic.cluster has no effect, because totemic.corosync-conf is set:"
                    + " move its settings into that file");
        }
        return ignored.findings;
    }

    private void visit(final String name, final ConfigValue value) {
        if (value.valueType() == ConfigValueType.NULL
                || names.contains(name)
                || (PROPERTIES.contains(name) && System.getProperty(name) != null)) {
            return;
        }
        if (value instanceof ConfigObject section) {
            new TreeMap<>(section).forEach((key, inner) -> visit(name + "." + key, inner));
        } else if (value instanceof ConfigList list
                && !list.isEmpty()
                && list.stream().allMatch(ConfigObject.class::isInstance)) {
            list.forEach(section -> visit(name, section));
        } else {
            report(name, value);
        }
    }

    private void report(final String name, final ConfigValue value) {
        final String where = name + " (" + value.origin().description() + ")";
        final Optional<String> meant = names.relaxed(name).or(() -> Spelling.nearest(name, names.own()));
        if (PROPERTIES.contains(name)) {
            findings.add(where + " has no effect there: it is a system property, so start the JVM with -D" + name);
        } else if (meant.isPresent()) {
            findings.add(where + " is not a setting, and has no effect. Did you mean " + meant.get() + "?");
        } else if (!name.startsWith(SettingNames.CLUSTER)) { // the parser of corosync.conf reports those
            findings.add(where + " is not a setting, and has no effect. Totemic's reference.conf lists the settings");
        }
    }
}
