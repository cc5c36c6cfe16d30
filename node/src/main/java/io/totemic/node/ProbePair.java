/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.Configuration;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.spi.NodeProbe;
import io.totemic.totem.RingProbe;
import io.totemic.totem.loop.Pause;
import io.totemic.totem.reload.core.Reading;
import io.totemic.totem.reload.core.ReloadId;
import java.util.Optional;
import java.util.function.Consumer;

/** Two probes on one node. Only the first one observes group members. */
public record ProbePair(NodeProbe first, RingProbe second) implements NodeProbe {

    @Override
    public void stepped(final MembershipStep step) {
        first.stepped(step);
        second.stepped(step);
    }

    @Override
    public void quarantined(final NodeId node, final long holdNs) {
        first.quarantined(node, holdNs);
        second.quarantined(node, holdNs);
    }

    @Override
    public void originated(final RegularMessage frame) {
        first.originated(frame);
        second.originated(frame);
    }

    @Override
    public void held(final RegularMessage frame) {
        first.held(frame);
        second.held(frame);
    }

    @Override
    public void delivered(final RegularMessage frame) {
        first.delivered(frame);
        second.delivered(frame);
    }

    @Override
    public void configurationDelivered(final Configuration configuration) {
        first.configurationDelivered(configuration);
        second.configurationDelivered(configuration);
    }

    @Override
    public void queued(final int frames, final int capacity) {
        first.queued(frames, capacity);
        second.queued(frames, capacity);
    }

    @Override
    public void tokenAccepted(final OrfToken token) {
        first.tokenAccepted(token);
        second.tokenAccepted(token);
    }

    @Override
    public void tokenLate(final long lateNs) {
        first.tokenLate(lateNs);
        second.tokenLate(lateNs);
    }

    @Override
    public void timed(final long tokenNs, final long leaseNs) {
        first.timed(tokenNs, leaseNs);
        second.timed(tokenNs, leaseNs);
    }

    @Override
    public void paused(final Pause pause) {
        first.paused(pause);
        second.paused(pause);
    }

    @Override
    public void fileRead(final ReloadId reload, final Reading reading) {
        first.fileRead(reload, reading);
        second.fileRead(reload, reading);
    }

    @Override
    public void reloaded(final ReloadId reload, final NodeSet together) {
        first.reloaded(reload, together);
        second.reloaded(reload, together);
    }

    @Override
    public void decided(final QuorumStatus status) {
        first.decided(status);
        second.decided(status);
    }

    @Override
    public Optional<Consumer<MemberEvent>> member(final String group) {
        return first.member(group);
    }
}
