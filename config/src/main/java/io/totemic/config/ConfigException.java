/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A configuration was rejected. The message has one line for each problem, followed by its
 * {@linkplain ConfigProblem#correction() correction} if it has one. Thrown before anything is started.
 */
public final class ConfigException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient List<ConfigProblem> problems;

    /**
     * Creates the exception.
     *
     * @param problems all problems of the file, at least one
     */
    public ConfigException(final List<ConfigProblem> problems) {
        super(problems.stream()
                .flatMap(problem -> Stream.concat(Stream.of(problem.toString()), problem.correction().stream()))
                .collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /**
     * All problems in the order of their lines, those that concern the whole file last; empty after deserialization.
     */
    public List<ConfigProblem> problems() {
        return problems == null ? List.of() : problems;
    }
}
