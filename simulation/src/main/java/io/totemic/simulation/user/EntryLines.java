/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.AppliedEntry;
import io.totemic.spi.GuestView;
import java.util.function.Supplier;

/** Writes the lines about one entry of the log of a state such as {@code map stock}. */
record EntryLines(RunLog log, String title, AppliedEntry entry) {

    /** A line of the node or client that has sent the command. */
    void add(final Supplier<String> text) {
        add(entry.sender(), text);
    }

    /** A line of this member, or of the whole cluster if that is null. */
    void add(final GroupMember member, final Supplier<String> text) {
        // The line must not keep the states.
        final String state = title;
        final String doubt = entry.isCertain() ? "" : " (may be undone: the ring is changing)";
        log.add(nameOf(member), 0, RunLog.Kind.DATA, () -> state + ": " + text.get() + doubt);
    }

    private String nameOf(final GroupMember member) {
        return member == null
                ? "cluster"
                : entry.clients().apply(member).map(GuestView::name).orElseGet(() -> "node " + member.node());
    }
}
