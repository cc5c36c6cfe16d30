/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Requests that were delivered, and wait for the state that they will be applied to. */
final class HeldBack {

    private static final int REQUEST_BYTES = 72;

    private record Held(GroupMember sender, Entry entry) {}

    private final List<Held> held = new ArrayList<>();
    private long bytes;

    void add(final GroupMember sender, final Entry entry) {
        held.add(new Held(sender, entry));
        bytes += entry.bytes();
    }

    long bytes() {
        return bytes;
    }

    /** About the memory that the requests take. */
    long heapBytes() {
        return bytes + (long) REQUEST_BYTES * held.size();
    }

    /** Removes all requests, and passes them on in their order. */
    void drain(final BiConsumer<GroupMember, Entry> consumer) {
        held.forEach(each -> consumer.accept(each.sender, each.entry));
        held.clear();
        bytes = 0;
    }

    /** Removes all requests, and returns those of this member. */
    List<Entry> drainKeeping(final GroupMember member) {
        final List<Entry> kept = new ArrayList<>();
        drain((sender, entry) -> {
            if (sender.equals(member)) {
                kept.add(entry);
            }
        });
        return kept;
    }
}
