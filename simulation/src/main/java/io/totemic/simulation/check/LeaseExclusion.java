/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * P6: once a ring has had a quorum lease, no process that is not on it holds the lease of an earlier ring. This is
 * checked by the clock, not only in the causal order, for rings that are quorate by a majority.
 *
 * <p>The exception is a member of the later ring whose clock jumped while it had to wait: leases require clocks whose
 * rates differ by at most a tenth.
 */
public final class LeaseExclusion implements Checker {

    private record Held(Trace.ProcessId process, LeaseLog.Holding holding) {}

    @Override
    public String id() {
        return "P6";
    }

    @Override
    public String property() {
        return "no node has a quorum lease once a later ring without it has had one";
    }

    @Override
    public void check(final Trace trace, final Consumer<String> violations) {
        final QuorumTrace quorum = trace.quorum();
        final Set<RingId> majorities = quorum.majorities();
        final Map<RingId, QuorumTrace.Reported> firstVerdicts = new HashMap<>();
        final Map<RingId, Held> firstLeases = new LinkedHashMap<>();
        final List<Held> all = new ArrayList<>();
        for (final Trace.ProcessId process : quorum.processes()) {
            quorum.reportedTo(process).stream()
                    .filter(QuorumTrace.Reported::isQuorate)
                    .forEach(each -> firstVerdicts.merge(each.ringId(), each, (a, b) -> a.atNs() <= b.atNs() ? a : b));
            final Trace.Life life = trace.lives().get(process);
            quorum.leasesOf(process).until(life == null ? Long.MAX_VALUE : life.toNs()).stream()
                    .filter(holding -> majorities.contains(holding.ringId()))
                    .forEach(holding -> all.add(new Held(process, holding)));
        }
        all.sort(Comparator.comparingLong(held -> held.holding.fromNs()));
        all.forEach(held -> firstLeases.putIfAbsent(held.holding.ringId(), held));
        firstLeases.forEach((ring, next) -> {
            final QuorumTrace.Reported verdict = firstVerdicts.get(ring);
            final NodeSet members = verdict.status().members();
            for (final Held old : all) {
                if (old.holding.toNs() > next.holding.fromNs()
                        && !members.contains(old.process.node())
                        && firstVerdicts.get(old.holding.ringId()).atNs() <= verdict.atNs()
                        && !quorum.hasClockJumped(
                                members, old.holding.toNs() - quorum.longestTokenNs(), next.holding.fromNs())) {
                    violations.accept(next.process + " held quorum on ring " + ring + " from " + next.holding.fromNs()
                            + " ns on, and " + old.process + " on ring " + old.holding.ringId() + " until "
                            + old.holding.toNs() + " ns");
                }
            }
        });
    }
}
