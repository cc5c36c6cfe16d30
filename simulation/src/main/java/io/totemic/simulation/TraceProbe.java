/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.Configuration;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.simulation.check.FrameId;
import io.totemic.simulation.check.LeaseLog;
import io.totemic.simulation.check.ReloadTrace;
import io.totemic.simulation.check.Trace;
import io.totemic.totem.RingProbe;
import io.totemic.totem.reload.core.Reading;
import io.totemic.totem.reload.core.ReloadId;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Records what happens on the ring of one process. */
final class TraceProbe implements RingProbe {

    private final Trace trace;
    private final Trace.ProcessId process;
    private final Consumer<Trace.RingEvent> log;
    private final RingNames names;
    private final LongSupplier nowNs;
    private final BooleanSupplier isMute;
    private int mostQueued;

    private TraceProbe(
            final Trace trace,
            final Trace.ProcessId process,
            final Consumer<Trace.RingEvent> log,
            final RingNames names,
            final LongSupplier nowNs,
            final BooleanSupplier isMute) {
        this.trace = trace;
        this.process = process;
        this.log = log;
        this.names = names;
        this.nowNs = nowNs;
        this.isMute = isMute;
    }

    TraceProbe(final Trace trace, final Trace.ProcessId process, final RingNames names, final LongSupplier nowNs) {
        this(trace, process, trace.ringLogOf(process), names, nowNs, () -> false);
    }

    /** The same probe, which records nothing once {@code newIsMute} is true. */
    TraceProbe unless(final BooleanSupplier newIsMute) {
        return new TraceProbe(trace, process, log, names, nowNs, newIsMute);
    }

    /** Records the lease of a process with this clock. */
    LeaseTerm.Observer leasesBy(final SimulatedClock clock) {
        final LeaseLog leases = trace.quorum().leasesOf(process);
        return (ring, fromNs, untilNs) -> {
            if (ring != null && !isMute.getAsBoolean()) {
                leases.changed(
                        names.nameOf(ring), nowNs.getAsLong(), clock.virtualNs(fromNs), clock.virtualNs(untilNs));
            }
        };
    }

    @Override
    public void originated(final RegularMessage frame) {
        note(new Trace.FrameOriginated(FrameId.of(frame, names.nameOf(frame.ringId())), nowNs.getAsLong()));
    }

    @Override
    public void held(final RegularMessage frame) {
        note(new Trace.FrameStored(FrameId.of(frame, names.nameOf(frame.ringId())), nowNs.getAsLong()));
    }

    @Override
    public void delivered(final RegularMessage frame) {
        note(new Trace.FrameDelivered(FrameId.of(frame, names.nameOf(frame.ringId())), nowNs.getAsLong()));
    }

    @Override
    public void configurationDelivered(final Configuration configuration) {
        note(new Trace.Configured(names.named(configuration), nowNs.getAsLong()));
    }

    @Override
    public void tokenAccepted(final OrfToken token) {
        note(new Trace.TokenAccepted(
                names.nameOf(token.ringId()), token.tokenSeq(), token.seq(), token.aru(), nowNs.getAsLong()));
    }

    @Override
    public void timed(final long tokenNs, final long leaseNs) {
        if (!isMute.getAsBoolean()) {
            trace.quorum().timed(process, nowNs.getAsLong(), tokenNs, leaseNs);
        }
    }

    @Override
    public void queued(final int frames, final int capacity) {
        if (frames > mostQueued) {
            mostQueued = frames;
            note(new Trace.QueueGrown(frames, capacity, nowNs.getAsLong()));
        }
    }

    @Override
    public void stepped(final MembershipStep step) {
        if (isMute.getAsBoolean()) {
            return;
        }
        trace.coverage().count(step);
        final StateName entered = step.outcome().entered();
        if (entered != null) {
            note(new Trace.StateEntered(entered, step.reason(), names.nameOf(step.ringId()), nowNs.getAsLong()));
        }
    }

    @Override
    public void quarantined(final NodeId node, final long holdNs) {
        if (!isMute.getAsBoolean()) {
            trace.quarantinedUntil(nowNs.getAsLong() + holdNs);
        }
    }

    @Override
    public void fileRead(final ReloadId reload, final Reading reading) {
        note(new ReloadTrace.FileRead(reload, reading instanceof Reading.Ready));
    }

    @Override
    public void reloaded(final ReloadId reload, final NodeSet together) {
        note(new ReloadTrace.Reloaded(reload, together));
    }

    private void note(final ReloadTrace.Event event) {
        if (!isMute.getAsBoolean()) {
            trace.reloads().happened(process, event);
        }
    }

    private void note(final Trace.RingEvent event) {
        if (!isMute.getAsBoolean()) {
            log.accept(event);
        }
    }
}
