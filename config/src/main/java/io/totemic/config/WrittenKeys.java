/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys and values of a configuration file under the names of Corosync's configuration map. Includes keys without
 * effect, because programs that run on the cluster may read them, but not the cluster key.
 *
 * <p>Source: cmap_keys(7), corosync.conf(5).
 */
@InternalApi
public final class WrittenKeys {

    private static final String SECRET = "totem.key";

    /** Repeatable sections, each with the key that distinguishes them and its default. */
    private static final Map<String, List<String>> NAMED = Map.of(
            "totem.interface", List.of("linknumber", "0"),
            "logging.logger_subsys", List.of("subsys", ""),
            "logging.logging_daemon", List.of("name", ""));

    private static final String NODE = "nodelist.node";
    private static final String USERS = "uidgid";

    /**
     * A value as it is in the file.
     *
     * @param type type of the key; {@link ConfigType#STRING} if the key is unknown
     */
    public record Value(ConfigType type, String text) {}

    private final TreeMap<String, Value> values = new TreeMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    private WrittenKeys() {}

    /** The keys of a valid configuration text, in ascending order. */
    public static SortedMap<String, Value> of(final String text) {
        return new WrittenKeys().with(text).sorted();
    }

    /**
     * The keys of a configuration file and of the files in the directory {@code uidgid.d} next to it, which list users
     * whose programs may connect.
     *
     * @throws IOException if one of the files cannot be read
     */
    public static SortedMap<String, Value> read(final Path file) throws IOException {
        final WrittenKeys keys = new WrittenKeys().with(ClusterConfig.decode(SmallFile.read(file)));
        final Path users = file.toAbsolutePath().resolveSibling("uidgid.d");
        if (Files.isDirectory(users)) {
            try (DirectoryStream<Path> more = Files.newDirectoryStream(users, Files::isRegularFile)) {
                for (final Path each : more) {
                    keys.with(ClusterConfig.decode(SmallFile.read(each)));
                }
            }
        }
        return keys.sorted();
    }

    private WrittenKeys with(final String text) {
        add("", new ConfReader(new Findings("")).read(text));
        return this;
    }

    private SortedMap<String, Value> sorted() {
        values.remove(SECRET);
        return Collections.unmodifiableSortedMap(values);
    }

    private void add(final String prefix, final ConfSection section) {
        for (final ConfSection.Entry entry : section.entries()) {
            if (section.path().equals(USERS)) {
                // One key for each user or group, not only for the last one.
                values.put("uidgid.config." + entry.name() + "." + entry.value(), new Value(ConfigType.U8, "1"));
            } else {
                final ConfigType type = ConfigKeys.find(section.path(), entry.name())
                        .map(ConfigKey::type)
                        .orElse(ConfigType.STRING);
                values.put(prefix + entry.name(), new Value(type, entry.value()));
            }
        }
        section.children().forEach(child -> add(prefixOf(child), child));
    }

    private String prefixOf(final ConfSection section) {
        final String path = section.path();
        if (path.equals(NODE)) {
            return path + "." + (counts.merge(path, 1, Integer::sum) - 1) + ".";
        }
        final List<String> naming = NAMED.get(path);
        if (naming == null) {
            return path + ".";
        }
        final String name = section.last(naming.get(0)).orElse(naming.get(1));
        return path + "." + (name.isEmpty() ? "" : name + ".");
    }
}
