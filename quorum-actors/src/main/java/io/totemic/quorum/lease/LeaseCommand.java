/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.protocol.ProtocolMessage;
import io.totemic.quorum.lease.core.LeaseSettings;
import io.totemic.totem.BarrierCommand;
import java.util.Optional;

/** Messages of the votequorum actor that are for its {@link LeaseKeeper}. */
public sealed interface LeaseCommand extends ProtocolMessage {

    /**
     * The timers have changed.
     *
     * @param announcement passed to the barrier when the new consensus timeout may be promised
     */
    record SettingsChanged(LeaseSettings settings, Optional<BarrierCommand> announcement) implements LeaseCommand {}

    /** The longest promise is on disk. */
    record Stored() implements LeaseCommand {}

    /** The longest lease of a client is on disk. */
    record ClientLeaseStored() implements LeaseCommand {}
}
