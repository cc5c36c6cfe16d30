/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SequenceNumbers;
import java.util.Arrays;

/** Up to which seq each member of a ring is known to have all frames. */
final class MemberArus {

    private final NodeSet members;
    private final int[] arus;

    MemberArus(final NodeSet members, final int seq) {
        this.members = members;
        arus = new int[members.size()];
        Arrays.fill(arus, seq);
    }

    /** This node has all frames up to {@code aru}. Does nothing if it is no member. */
    void raise(final NodeId node, final int aru) {
        final int index = members.indexOf(node);
        if (index >= 0) {
            arus[index] = SequenceNumbers.later(arus[index], aru);
        }
    }

    /** All members have all frames up to {@code aru}. Keeps the values from falling half the number space behind. */
    void raiseAll(final int aru) {
        for (int i = 0; i < arus.length; i++) {
            arus[i] = SequenceNumbers.later(arus[i], aru);
        }
    }

    /** How many members are not known to have the frame with this seq, and all before it. */
    int lacking(final int seq) {
        int lacking = 0;
        for (final int aru : arus) {
            lacking += SequenceNumbers.isBefore(aru, seq) ? 1 : 0;
        }
        return lacking;
    }
}
