/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.TotemicNode;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.lock.engine.LockType;
import io.totemic.lock.engine.TableCalls;
import io.totemic.log.NodeLoggers;
import java.util.SortedSet;
import org.slf4j.Logger;

/** What {@link Roles} shares with its actor. Safe from any thread. */
final class OpenRoles {

    static final ServiceEnd CLOSED = ServiceEnd.Kind.CLOSED.because("the roles are closed");
    static final Logger LOG = NodeLoggers.get("totemic.LOCK");

    final TotemicNode node;
    final String group;
    final Redundancy redundancy;
    final ListenerCalls listener;
    final TableCalls locks;
    final PendingCalls calls = new PendingCalls();

    volatile SortedSet<String> workloads;
    volatile TableCalls.Snapshot table = TableCalls.Snapshot.UNKNOWN;

    OpenRoles(
            final TotemicNode node,
            final String group,
            final SortedSet<String> workloads,
            final Redundancy redundancy,
            final ListenerCalls listener) {
        this.node = node;
        this.group = group;
        this.workloads = workloads;
        this.redundancy = redundancy;
        this.listener = listener;
        locks = new LockType().open(node, group);
    }
}
