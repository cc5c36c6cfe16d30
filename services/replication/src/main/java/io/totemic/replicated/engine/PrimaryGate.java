/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.spi.NodeServices;
import java.util.Optional;

/**
 * Makes a ring that is quorate but not primary look as if it had no quorum. For a state that begins wherever there is
 * quorum, and would otherwise begin in each quorate part.
 */
final class PrimaryGate {
    private final NodeServices services;

    /** The last change, if its quorum was hidden. */
    private MemberEvent.ConfigurationChanged hidden;

    PrimaryGate(final NodeServices services) {
        this.services = services;
    }

    boolean isClosed() {
        return hidden != null;
    }

    /** The change as the replica is to see it. */
    MemberEvent.ConfigurationChanged pass(final MemberEvent.ConfigurationChanged changed) {
        final QuorumVerdict verdict = changed.configuration().verdict();
        hidden = verdict.isQuorate() && !isPrimary(changed) ? changed : null;
        return hidden == null
                ? changed
                : new MemberEvent.ConfigurationChanged(
                        changed.group(),
                        changed.configuration()
                                .with(new QuorumVerdict(
                                        QuorumVerdict.State.NOT_QUORATE,
                                        verdict.expectedVotes(),
                                        verdict.totalVotes(),
                                        verdict.quorum())),
                        changed.members(),
                        changed.joined(),
                        changed.left());
    }

    /** The replica needs no primary ring any more. Returns the change to pass again, if its quorum was hidden. */
    Optional<MemberEvent.ConfigurationChanged> open() {
        final Optional<MemberEvent.ConfigurationChanged> last = Optional.ofNullable(hidden);
        hidden = null;
        return last;
    }

    /** The change to pass again, if another roster has made this ring primary with the same verdict. */
    Optional<MemberEvent.ConfigurationChanged> onRoster(final RingId ring) {
        return Optional.ofNullable(hidden)
                .filter(last -> last.configuration().ringId().equals(ring) && isPrimary(last));
    }

    private boolean isPrimary(final MemberEvent.ConfigurationChanged changed) {
        return services.primaryRule()
                .isPrimary(
                        changed.configuration().nodes(), changed.configuration().verdict());
    }
}
