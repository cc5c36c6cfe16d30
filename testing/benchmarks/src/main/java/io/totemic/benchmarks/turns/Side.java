/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import java.util.List;

/**
 * One side of a comparison: a running system under one kind of load.
 *
 * @param name of the system and its setting
 * @param pids of its processes, whose compilers and processor time are watched
 */
public record Side<R>(String name, List<Long> pids, Turn<R> turn) {

    /** Applies the load for about so long, and returns its result when the system is idle again. */
    @FunctionalInterface
    public interface Turn<R> {
        R take(double seconds) throws InterruptedException;
    }

    /** A side that runs in this JVM. */
    public static <R> Side<R> here(final String name, final Turn<R> turn) {
        return new Side<>(name, List.of(ProcessHandle.current().pid()), turn);
    }
}
