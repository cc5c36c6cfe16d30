/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static io.totemic.Spelling.lettersOf;
import static io.totemic.Spelling.withoutIndexes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ConfigKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The full names of all settings below {@code totemic} that the artifacts on a class path know. Immutable. */
@InternalApi
public final class SettingNames {
    /** The section with the keys of corosync.conf. */
    public static final String CLUSTER = "totemic.cluster.";

    /** These sections are passed on to Pekko, so they take all keys of a section of Pekko. */
    private static final Map<String, String> PASSED_ON = Map.of(
            "totemic.management.server", "pekko.http.server",
            "totemic.pekko.lease", "pekko.coordination.lease");

    private static final int LINKS = 8;

    private final SortedSet<String> own = new TreeSet<>();
    private final SortedSet<String> all = new TreeSet<>();

    /** From the files {@code reference.conf} that this loader finds. */
    public SettingNames(final ClassLoader loader) {
        final Config reference = ConfigFactory.defaultReference(loader);
        final Config defaults = defaults(loader);
        addKeys(defaults, "totemic", "totemic", own);
        ConfigKeys.all().forEach(key -> {
            if (key.name().equals("ringX_addr")) {
                IntStream.range(1, LINKS)
                        .forEach(link -> own.add(CLUSTER + key.path().replace("X", "" + link)));
            } else {
                own.add(CLUSTER + key.path());
            }
        });
        all.addAll(own);
        PASSED_ON.forEach((section, ofPekko) -> addKeys(reference, ofPekko, section, all));
        for (final String name : defaults.getObject("totemic").keySet()) {
            if (name.endsWith("-dispatcher")) {
                addKeys(reference, "pekko.actor.default-dispatcher", "totemic." + name, all);
                all.add("totemic." + name + ".mailbox-type");
            }
        }
    }

    /** Unlike {@code defaultReference}, this has no system properties, which would make every name a known one. */
    static Config defaults(final ClassLoader loader) {
        return ConfigFactory.defaultReferenceUnresolved(loader)
                .withOnlyPath("totemic")
                .resolveWith(ConfigFactory.defaultReference(loader));
    }

    private static void addKeys(
            final Config reference, final String section, final String as, final Collection<String> names) {
        if (reference.hasPath(section) && reference.hasPath(as)) {
            reference.getConfig(section).entrySet().forEach(entry -> names.add(as + "." + entry.getKey()));
        }
    }

    /** Whether this is a setting, or an element of one that is a list. */
    public boolean contains(final String name) {
        return all.contains(withoutIndexes(name));
    }

    /** The setting that differs from this name at most in case, dots, dashes and underscores. */
    public Optional<String> relaxed(final String name) {
        final String wanted = lettersOf(withoutIndexes(name));
        return contains(name)
                ? Optional.of(withoutIndexes(name))
                : all.stream().filter(known -> lettersOf(known).equals(wanted)).findFirst();
    }

    /** Totemic's own settings, without those that it only passes on to Pekko. */
    public List<String> own() {
        return List.copyOf(own);
    }
}
