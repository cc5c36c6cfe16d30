/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells from the files of Linux whether one thread of this process spends most of its time waiting for a core. */
final class RunQueue {

    private static final int SESSION_AFTER_NAME = 3;

    private final Path process;
    private final Path counters;
    private long waitedNs = -1;
    private long lookedAtNs;

    /** {@code process} is the folder of this process in {@code /proc}, and {@code thread} is an id of the kernel. */
    RunQueue(final Path process, final int thread) {
        this.process = process;
        this.counters = process.resolve("task/" + thread + "/schedstat");
    }

    /** Whether the thread has waited for more than half of the time since the previous call. */
    boolean isStarved(final long nowNs) {
        final long waitedBeforeNs = waitedNs;
        final long elapsedNs = nowNs - lookedAtNs;
        lookedAtNs = nowNs;
        try {
            final String[] fields = Files.readString(counters).split(" ", -1);
            waitedNs = fields.length > 1 ? Long.parseLong(fields[1]) : -1;
        } catch (final IOException | NumberFormatException unknown) {
            waitedNs = -1;
        }
        return waitedBeforeNs >= 0 && waitedNs - waitedBeforeNs > elapsedNs / 2;
    }

    /** Whether the process leads its session, as a service and the program of a container do. */
    boolean leadsSession() {
        try {
            final String status = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
            // The name of the program stands in parentheses, and may contain any character.
            final String[] fields =
                    status.substring(status.lastIndexOf(')') + 1).strip().split(" ", -1);
            return fields.length > SESSION_AFTER_NAME && status.startsWith(fields[SESSION_AFTER_NAME] + " ");
        } catch (final IOException unknown) {
            return false;
        }
    }
}
