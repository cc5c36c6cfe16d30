/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException.BadValue;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ConfigKeys;
import io.totemic.protocol.Shown;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts HOCON to the syntax of corosync.conf, so that a single parser knows all keys, their defaults and their
 * rules.
 *
 * <p>An unknown section is an error here, unlike in corosync.conf: there are no old files in HOCON, so its name is
 * misspelt.
 */
@InternalApi
public final class CorosyncText {

    private static final String ROOT = "totemic.cluster.";

    private CorosyncText() {}

    /**
     * The text of these sections.
     *
     * @throws BadValue for an unknown section, or a key or value that would become another line, with its origin
     */
    public static String of(final Config sections) {
        final StringBuilder text = new StringBuilder();
        write(sections.root(), "", "", text);
        return text.toString();
    }

    private static void write(
            final ConfigObject section, final String path, final String indent, final StringBuilder text) {
        for (final Map.Entry<String, ConfigValue> entry : new TreeMap<>(section).entrySet()) {
            write(entry.getKey(), entry.getValue(), path, indent, text);
        }
    }

    private static void write(
            final String key,
            final ConfigValue value,
            final String around,
            final String indent,
            final StringBuilder text) {
        if (key.chars().anyMatch(character -> "\n\r:{}#".indexOf(character) >= 0)) {
            throw new BadValue(value.origin(), ROOT + around + Shown.text(key), "is not a known key");
        }
        if (value instanceof ConfigObject section) {
            final String path = around + key;
            if (ConfigKeys.findSection(path).isEmpty()) {
                throw new BadValue(value.origin(), ROOT + path, "is not a known section");
            }
            text.append(indent).append(key).append(" {\n");
            write(section, path + ".", indent + "  ", text);
            text.append(indent).append("}\n");
        } else if (value instanceof ConfigList list) {
            list.forEach(element -> write(key, element, around, indent, text));
        } else {
            final String written = String.valueOf(value.unwrapped());
            // The value is not shown, because it may be the key. One that was read from a file may end with a line
            // feed.
            if (written.stripTrailing().indexOf('\n') >= 0 || written.strip().equals("{")) {
                throw new BadValue(value.origin(), ROOT + around + key, "must be one line of text, and not a brace");
            }
            text.append(indent).append(key).append(": ").append(written).append('\n');
        }
    }
}
