/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * R6: a ring has the level of its oldest member.
 *
 * <p>Traces of real nodes do not say which level a process has. There the members are only compared with each other.
 */
public final class OneLanguage implements Checker {

    @Override
    public String id() {
        return "R6";
    }

    @Override
    public String property() {
        return "a ring has the level of its oldest member, and all members agree on it";
    }

    /** The configuration that one process installed for a ring. */
    private record Reported(Trace.ProcessId process, RegularConfiguration configuration) {}

    @Override
    public void check(final Trace trace, final Consumer<String> violations) {
        final Map<RingId, TreeMap<NodeId, Reported>> rings = new LinkedHashMap<>();
        for (final Trace.ProcessId process : trace.ringProcesses()) {
            for (final Trace.RingEvent event : trace.ringEventsOf(process)) {
                if (event instanceof Trace.Configured configured
                        && configured.configuration() instanceof RegularConfiguration regular) {
                    rings.computeIfAbsent(regular.ringId(), key -> new TreeMap<>())
                            .put(process.node(), new Reported(process, regular));
                }
            }
        }
        rings.values().forEach(received -> check(trace, received, violations));
    }

    private static void check(
            final Trace trace, final TreeMap<NodeId, Reported> reportedTo, final Consumer<String> violations) {
        final Reported first = reportedTo.firstEntry().getValue();
        final Level used = first.configuration().level();
        for (final Reported received : reportedTo.values()) {
            if (received.configuration().level() != used) {
                violations.accept("ring " + first.configuration().ringId() + " has level " + used + " at "
                        + first.process() + " and " + received.configuration().level() + " at "
                        + received.process());
            }
        }
        final boolean areAllThere =
                reportedTo.size() == first.configuration().members().size();
        reportedTo.values().stream()
                .flatMap(received -> trace.levelOf(received.process()).stream())
                .min(Comparator.naturalOrder())
                .filter(oldest -> areAllThere ? used != oldest : used.compareTo(oldest) > 0)
                .ifPresent(oldest ->
                        violations.accept("ring " + first.configuration().ringId() + " has level " + used
                                + " where the oldest of its members " + reportedTo.keySet() + " has " + oldest));
    }
}
