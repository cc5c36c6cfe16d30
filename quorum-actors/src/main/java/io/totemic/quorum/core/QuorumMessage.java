/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;

/**
 * A message between the votequorum services of the members, delivered in total order or exchanged when a configuration
 * is synchronised.
 */
public sealed interface QuorumMessage
        permits NodeInfo,
                QuorumMessage.Reconfigure,
                QuorumMessage.WindowExpired,
                QuorumMessage.RosterWanted,
                QuorumMessage.RosterPledged,
                QuorumMessage.PledgesOverdue,
                QuorumMessage.Claim,
                QuorumMessage.IdentityStored,
                QuorumMessage.DeviceReport,
                RosterRecord,
                TallyState {

    /** Parameters that can be reconfigured, with Corosync's numbers. */
    enum Parameter {
        EXPECTED_VOTES(1),
        NODE_VOTES(2),
        CANCEL_WAIT_FOR_ALL(3);

        private final int number;

        Parameter(final int number) {
            this.number = number;
        }

        int number() {
            return number;
        }

        static Parameter of(final int number) {
            return number >= 1 && number <= 3 ? values()[number - 1] : null;
        }
    }

    /**
     * A change requested by an operator, for the whole cluster.
     *
     * @param parameter the parameter to change
     * @param node the node whose votes change; null for other parameters, encoded as 0
     * @param value the new value
     * @param ticket identifies the request on the sending node; 0 for none. Encoded in the padding of Corosync's layout
     */
    record Reconfigure(Parameter parameter, NodeId node, int value, int ticket) implements QuorumMessage {}

    /** The last_man_standing window with number {@code window} of the sender has expired. */
    record WindowExpired(int window) implements QuorumMessage {}

    /** The roster of the sender's configuration file. */
    record RosterWanted(Roster roster) implements QuorumMessage {}

    /** The sender has stored its promise for the roster with this number, made on the ring with this sequence. */
    record RosterPledged(long number, long ringSeq) implements QuorumMessage {}

    /** The sender has waited long enough for the promises of all members; number and sequence are as in a promise. */
    record PledgesOverdue(long number, long ringSeq) implements QuorumMessage {}

    /**
     * Which cluster the sender takes itself for a node of, and how far that can be trusted.
     *
     * @param randomBits see {@link NodeMemory#randomBits}
     * @param lostNumber of a roster that it has lost; otherwise 0
     * @param hasData whether it has replicated data
     * @param isConfirmed whether it has been quorate with its file, and with most nodes, since its start
     * @param wasConfirmed the same with any file that it has had since
     * @param isDamaged see {@link NodeMemory#isDamaged}; until it has been quorate
     */
    record Claim(
            Identity identity,
            long randomBits,
            long lostNumber,
            boolean hasData,
            boolean isConfirmed,
            boolean wasConfirmed,
            boolean isDamaged)
            implements QuorumMessage {}

    /** The sender has stored the identity that the ring with this sequence proposes. */
    record IdentityStored(long ringSeq) implements QuorumMessage {}

    /**
     * The state of the sender's quorum device. It holds for one ring only, since a message may outlive its ring.
     *
     * @param flags those of {@link NodeFlags} that concern the device
     * @param votes of the device by the sender's file; 0 if that has none
     */
    record DeviceReport(long ringSeq, int flags, int votes) implements QuorumMessage {}
}
