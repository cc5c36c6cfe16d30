/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the problems and notices of one file while it is parsed. Not thread-safe. */
final class Findings {

    /** A file that is no configuration has a problem in each line. */
    private static final int KEPT_MAX = 1000;

    private final String file;
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final List<ConfigNotice> notices = new ArrayList<>();

    Findings(final String file) {
        this.file = file;
    }

    String file() {
        return file;
    }

    void problem(final int line, final String key, final String rule) {
        problem(line, key, rule, List.of());
    }

    void problem(final int line, final String key, final String rule, final List<String> correction) {
        if (problems.size() < KEPT_MAX) {
            problems.add(new ConfigProblem(file, line, key, rule, correction));
        }
    }

    void notice(final int line, final String key, final String text) {
        if (notices.size() < KEPT_MAX) {
            notices.add(new ConfigNotice(file, line, key, text));
        }
    }

    boolean hasProblems() {
        return !problems.isEmpty();
    }

    List<ConfigProblem> problems() {
        return problems.stream()
                .sorted(Comparator.comparingInt(problem -> orderOf(problem.line())))
                .toList();
    }

    List<ConfigNotice> notices() {
        return notices.stream()
                .sorted(Comparator.comparingInt(notice -> orderOf(notice.line())))
                .toList();
    }

    static int orderOf(final int line) {
        return line == 0 ? Integer.MAX_VALUE : line;
    }
}
