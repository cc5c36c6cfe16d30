/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of parsing a configuration: either problems or settings, and notices in both cases.
 *
 * @param problems all mistakes in the order of their lines, those that concern the whole file last; empty if the text
 *     is valid
 * @param notices parts without effect, in the order of their lines
 * @param config the settings; present if and only if there are no problems
 */
public record ParsedConfig(List<ConfigProblem> problems, List<ConfigNotice> notices, Optional<ClusterConfig> config) {

    public ParsedConfig {
        problems = List.copyOf(problems);
        notices = List.copyOf(notices);
        if (problems.isEmpty() != config.isPresent()) {
            throw new IllegalArgumentException("a parsed configuration has either problems or settings");
        }
    }

    /** Problems and notices as one-line messages, in the order of the lines that they concern. */
    public List<String> report() {
        final TreeMap<Integer, List<String>> byLine = new TreeMap<>();
        problems.forEach(problem -> {
            add(byLine, problem.line(), problem.toString());
            problem.correction().forEach(line -> add(byLine, problem.line(), line));
        });
        notices.forEach(notice -> add(byLine, notice.line(), notice.toString()));
        return byLine.values().stream().flatMap(List::stream).toList();
    }

    /** Messages that concern the whole file come last. */
    private static void add(final TreeMap<Integer, List<String>> byLine, final int line, final String message) {
        byLine.computeIfAbsent(Findings.orderOf(line), key -> new ArrayList<>()).add(message);
    }

    /**
     * The settings.
     *
     * @throws ConfigException with all problems if there are any
     */
    public ClusterConfig orThrow() {
        return config.orElseThrow(() -> new ConfigException(problems));
    }
}
