/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ConfigKeys;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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

    /** The candidate that was probably meant: a name with a slip of the pen, or in another section. */
    public static Optional<String> nearest(final String name, final Collection<String> candidates) {
        final String whole = lettersOf(withoutIndexes(name));
        final String last = lettersOf(lastPartOf(withoutIndexes(name)));
        final Comparator<String> byWhole = Comparator.comparingInt(known -> distance(whole, lettersOf(known)));
        final Comparator<String> byLast =
                Comparator.comparingInt(known -> distance(last, lettersOf(lastPartOf(known))));
        final int slips = last.length() < 5 ? 1 : 2;
        return candidates.stream()
                .filter(known -> distance(whole, lettersOf(known)) <= slips)
                .min(byWhole)
                .or(() -> candidates.stream()
                        .filter(known ->
                                distance(last, lettersOf(lastPartOf(known))) <= Math.min(slips, last.length() / 4))
                        .min(byLast.thenComparing(byWhole)));
    }

    /** What is left of a name in each of the spellings that Spring accepts. */
    public static String lettersOf(final String name) {
        return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }

    private static String withoutIndexes(final String name) {
        return name.replaceAll("\\[\\d+]|\\.\"?\\d+\"?(?=\\.|$)", "");
    }

    private static String lastPartOf(final String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Levenshtein's distance. */
    private static int distance(final String one, final String other) {
        int[] row = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 0; i < one.length(); i++) {
            final int[] next = new int[row.length];
            next[0] = i + 1;
            for (int j = 0; j < other.length(); j++) {
                final int replaced = row[j] + (one.charAt(i) == other.charAt(j) ? 0 : 1);
                next[j + 1] = Math.min(replaced, Math.min(row[j + 1], next[j]) + 1);
            }
            row = next;
        }
        return row[other.length()];
    }
}
