/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.membership.core.MembershipInput;
import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.Configuration;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.totem.RingProbe;
import io.totemic.totem.loop.Pause;

/** Writes a journal of what happens on the ring, and measures it. */
public final class JournalProbe implements RingProbe {

    private final NodeJournal journal;
    private final NodeId self;

    private NodeSet members = NodeSet.EMPTY;

    /** Why the node looks for a new ring; null if it has one. */
    private MembershipInput cause;

    private Boolean isQuorate;

    /** A probe of node {@code self} that writes to {@code journal}. */
    public JournalProbe(final NodeJournal journal, final NodeId self) {
        this.journal = journal;
        this.self = self;
    }

    @Override
    public void stepped(final MembershipStep step) {
        // What follows until there is a ring are consequences.
        if (step.outcome() == MembershipStep.Outcome.GATHER && cause == null) {
            cause = step.input();
        }
        journal.meter().stepped(step);
    }

    private static String words(final MembershipInput input) {
        return switch (input) {
            case START -> "this node has started";
            case LEAVE -> "a node has left in an orderly way";
            case NODE_SILENT -> "a node does not answer";
            case LEASE_ENDED -> "the quorum lease has ended, or its term or a replica needs a new ring";
            case NODE_ENDED -> "the process of a node has ended";
            case TOKEN_LOST -> "the token was lost";
            case FAILED_TO_RECEIVE -> "this node fails to receive messages";
            case FOREIGN_MESSAGE, MERGE_DETECT -> "another ring was heard";
            case JOIN -> "another node asked for a new ring";
            default -> "the last ring could not be continued";
        };
    }

    @Override
    public void configurationDelivered(final Configuration configuration) {
        if (configuration instanceof RegularConfiguration regular) {
            final NodeSet left = members.minus(regular.members().minus(regular.joined()));
            journal.add(new NodeEvent.RingChanged(
                    regular.ringId(),
                    regular.members(),
                    regular.joined(),
                    left,
                    cause == null ? "the cause is not known" : words(cause)));
            if (cause != null) {
                journal.meter().ringChanged(cause);
            }
            journal.joins().add(regular);
            members = regular.members();
            cause = null;
        }
    }

    @Override
    public void decided(final QuorumStatus status) {
        if (status.verdict().state() != QuorumVerdict.State.PENDING
                && (isQuorate == null || isQuorate != status.verdict().isQuorate())) {
            isQuorate = status.verdict().isQuorate();
            journal.add(
                    new NodeEvent.QuorumChanged(isQuorate, status.explanation().sentence()));
        }
    }

    @Override
    public void quarantined(final NodeId node, final long holdNs) {
        journal.add(new NodeEvent.Quarantined(node, holdNs));
    }

    @Override
    public void paused(final Pause pause) {
        journal.addPause(pause.lengthNs());
        journal.meter().paused(pause.lengthNs(), pause.gcNs());
    }

    @Override
    public void tokenLate(final long lateNs) {
        journal.addLateToken(lateNs);
    }

    @Override
    public void originated(final RegularMessage frame) {
        journal.meter().originated(frame);
    }

    @Override
    public void delivered(final RegularMessage frame) {
        journal.meter().delivered(frame, self);
    }

    @Override
    public void tokenAccepted(final OrfToken token) {
        journal.meter().tokenAccepted(token);
    }
}
