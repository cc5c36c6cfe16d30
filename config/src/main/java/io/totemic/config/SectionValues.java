/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The values of a section, validated against the catalogue: a value outside its range is a problem; unknown keys and
 * keys without effect are notices. Only effective keys may be queried.
 */
final class SectionValues {

    private static final Set<String> OFF = Set.of("no", "off", "false", "0");

    /** Settings of Corosync 1 and 2 that are refused, with what replaces them. */
    private static final Map<String, String> SUCCESSORS = Map.of(
            "totem.transport: iba", "; on InfiniBand, use udpu with the addresses of the IPoIB interfaces",
            "quorum.provider: quorum_cman", "; corosync_votequorum replaces CMAN");

    private final Findings findings;
    private final String section;
    private final Map<String, ConfSection.Entry> values = new LinkedHashMap<>();
    private final Set<String> bad = new TreeSet<>();

    private SectionValues(final Findings findings, final String section) {
        this.findings = findings;
        this.section = section;
    }

    /** A section without any keys. */
    static SectionValues empty(final String section) {
        return new SectionValues(new Findings("defaults"), section);
    }

    /**
     * Merges the values of all sections with the same path. If a key occurs more than once, the last value takes
     * effect.
     */
    static SectionValues of(final Findings findings, final String path, final List<ConfSection> sections) {
        final SectionValues values = new SectionValues(findings, path);
        for (final ConfSection section : sections) {
            section.entries().forEach(values::take);
        }
        return values;
    }

    /** The merged values of all sections of the file that have this path. */
    static SectionValues in(final Findings findings, final ConfSection file, final String path) {
        return of(findings, path, file.all(path));
    }

    private void take(final ConfSection.Entry entry) {
        final String path = section + "." + entry.name();
        final ConfigKey key = ConfigKeys.find(section, entry.name()).orElse(null);
        if (key == null) {
            findings.notice(entry.line(), path, "unknown key, has no effect");
            return;
        }
        final Optional<String> violation = key.violation(entry.value());
        if (violation.isPresent()) {
            findings.problem(
                    entry.line(), path, violation.get() + SUCCESSORS.getOrDefault(path + ": " + entry.value(), ""));
            bad.add(entry.name());
        } else if (!key.effective()) {
            findings.notice(entry.line(), path, "has no effect: " + key.effect());
        } else {
            values.put(entry.name(), entry);
        }
    }

    /** Reports a problem in the line of the key. */
    void problem(final String name, final String rule) {
        findings.problem(line(name), path(name), rule);
    }

    /** Reports a notice in the line of the key. */
    void notice(final String name, final String text) {
        findings.notice(line(name), path(name), text);
    }

    String path(final String name) {
        return section + "." + name;
    }

    /** The effective keys with valid values, in the order of the file. */
    Set<String> writtenKeys() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Whether one of the keys has an invalid value, so that rules that depend on it must be skipped. */
    boolean isBad(final String... names) {
        return List.of(names).stream().anyMatch(bad::contains);
    }

    /** Whether the key is set, and not to a 0 that selects the default. */
    boolean isSet(final String name) {
        final ConfSection.Entry entry = values.get(name);
        return entry != null && !(key(name).isZeroDefault() && Long.parseLong(entry.value()) == 0);
    }

    /** Line number of the key; 0 if it is not set. */
    int line(final String name) {
        final ConfSection.Entry entry = values.get(name);
        return entry == null ? 0 : entry.line();
    }

    /** Value of a numeric key of at most 32 bits, or its default. */
    long number(final String name) {
        return Long.parseLong(isSet(name) ? values.get(name).value() : key(name).defaultText());
    }

    /** The default of a numeric key. */
    long defaultOf(final String name) {
        return Long.parseLong(key(name).defaultText());
    }

    /** The value of a numeric key as an int; only for keys whose range fits. */
    int integer(final String name) {
        return Math.toIntExact(number(name));
    }

    /** Value of a string or word, or its default. */
    String text(final String name) {
        final ConfSection.Entry entry = values.get(name);
        return entry == null ? key(name).defaultText() : entry.value();
    }

    /** Value of a boolean, or of a word with on and off; true unless it is no, off, false or 0. */
    boolean isOn(final String name) {
        return !OFF.contains(text(name));
    }

    private ConfigKey key(final String name) {
        return ConfigKeys.find(section, name)
                .orElseThrow(() -> new IllegalStateException("key " + path(name) + " is not in the catalogue"));
    }
}
