/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.systemtests.harness.NodeProcess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A time in which a client was sure of a lock, by the monotonic clock that all processes of a host share. */
record Holding(String key, String token, long fromNs, long untilNs) {

    /** A later line about the same holding replaces the earlier one. */
    static Collection<Holding> of(final List<NodeProcess.Line> lines) {
        final Map<List<String>, Holding> all = new HashMap<>();
        lines.forEach(line -> all.put(
                line.fields().subList(0, 3), new Holding(line.text(0), line.text(1), line.number(2), line.number(3))));
        return all.values();
    }

    /** Those that began before their predecessor had ended, or have no greater token. */
    static List<Holding> violations(final Collection<Holding> all) {
        final Map<String, Holding> last = new HashMap<>();
        final List<Holding> wrong = new ArrayList<>();
        for (final Holding next :
                all.stream().sorted(Comparator.comparingLong(Holding::fromNs)).toList()) {
            final Holding before = last.put(next.key, next);
            if (before != null && (next.fromNs < before.untilNs || next.token.compareTo(before.token) <= 0)) {
                wrong.add(next);
            }
        }
        return wrong;
    }
}
