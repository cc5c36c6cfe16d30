/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.crypto;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.KeyState;

/** The result of a key change that an operator requested. */
public sealed interface KeyChange {

    /**
     * All members have made the change, at the same place in the order.
     *
     * @param state the key state of this node after it
     * @param notHeard nodes of the nodelist that are not members, and do not know of it
     */
    record Made(KeyState state, NodeSet notHeard) implements KeyChange {}

    /** Nothing was changed. {@code rule} is the reason, as one clause. */
    record Refused(String rule) implements KeyChange {}

    /** The configuration is changing. Nothing was sent. */
    record TryAgain(String why) implements KeyChange {}
}
