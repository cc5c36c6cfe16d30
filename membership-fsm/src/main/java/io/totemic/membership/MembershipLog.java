/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.core.MembershipEffect;
import io.totemic.membership.core.MembershipSettings;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Writes the log lines of the membership protocol, in Corosync's wording, and counts state changes. */
final class MembershipLog {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");

    private long gatherEntered;
    private long operationalEntered;

    long gatherEntered() {
        return gatherEntered;
    }

    long operationalEntered() {
        return operationalEntered;
    }

    /** Logs that no token of an installed ring arrived within the token timeout. */
    void tokenLost(final MembershipSettings settings) {
        TOTEM.info(
                "A processor failed, forming new configuration: token timed out ({}ms), waiting {}ms for consensus.",
                TimeUnit.NANOSECONDS.toMillis(settings.tokenNs()),
                TimeUnit.NANOSECONDS.toMillis(settings.consensusNs()));
    }

    void notStored(final Throwable failure) {
        TOTEM.error(
                "The sequence number of the next ring cannot be stored: {}. The write is repeated every second."
                        + " Until it succeeds, this node stays out of rings that need it",
                failure.getMessage());
    }

    /** Logs a faulty link that prevents rings from merging. */
    void linkFault(final LinkFault fault) {
        TOTEM.info("{}", fault);
    }

    /** Logs that a node was quarantined because it was lost too often. */
    void quarantined(final MembershipEffect.Quarantined effect) {
        TOTEM.info(
                "node {} was lost or excluded too often and cannot rejoin for {} ms",
                effect.node(),
                TimeUnit.NANOSECONDS.toMillis(effect.holdNs()));
    }

    /** Logs that the nodes may return at once. */
    void readmitted(final List<NodeId> nodes) {
        nodes.forEach(node -> TOTEM.info("node {} may rejoin at once: a decision requires it", node));
    }

    /** Logs that the ring is below the level of this node, and because of which members. */
    void ringHeldDown(final MembershipEffect.RingHeldDown effect) {
        TOTEM.info(
                "Ring {} works at level {}, which is that of its oldest members{}.",
                effect.ringId(),
                effect.level(),
                listed(": ", effect.behind()));
    }

    void entered(final MembershipEffect.StateEntered effect) {
        switch (effect.state()) {
            case GATHER -> {
                gatherEntered++;
                final GatherReason reason = effect.reason();
                TOTEM.debug("entering GATHER state from {}({}).", reason.number(), reason.text());
            }
            case OPERATIONAL -> {
                operationalEntered++;
                TOTEM.debug("entering OPERATIONAL state.");
                TOTEM.info(
                        "A new membership ({}) was formed. Members{}{}",
                        effect.ringId(),
                        listed(" joined: ", effect.joined()),
                        listed(" left: ", effect.left()));
                if (!effect.failed().isEmpty()) {
                    TOTEM.info("Failed to receive the leave message. failed: {}", effect.failed());
                }
            }
            case COMMIT, RECOVERY -> TOTEM.debug("entering {} state.", effect.state());
        }
    }

    private static String listed(final String title, final NodeSet nodes) {
        return nodes.isEmpty() ? "" : title + nodes;
    }
}
