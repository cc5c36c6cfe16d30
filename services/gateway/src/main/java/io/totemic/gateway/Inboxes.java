/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.SessionCall;
import io.totemic.spi.ClientRequests;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The consumers of one session, as far as its heartbeats wait for their news. So idle consumers need no connections of
 * their own. Part of the actor.
 */
final class Inboxes {
    private final Collection<ClientRequests> types;
    private final ClientRequests.Session session;

    /** Those that the last heartbeat has named; null if it has left the waiting to them. */
    private List<Long> named;

    Inboxes(final Collection<ClientRequests> types, final ClientRequests.Session session) {
        this.types = types;
        this.session = session;
    }

    void onHeartbeat(final SessionCall.Heartbeat call, final long nowNs) {
        named = call.consumers();
        if (named != null && !named.isEmpty()) {
            all().forEach((number, inbox) -> {
                if (named.contains(number)) {
                    inbox.onNamed(nowNs);
                }
            });
        }
    }

    /** Whether the heartbeat must be answered now. A consumer counts even if it is younger than the heartbeat. */
    boolean takeAlarms() {
        boolean hasAlarm = false;
        if (named != null) {
            for (final ClientRequests type : types) {
                for (final ClientRequests.Inbox inbox : type.inboxesOf(session).values()) {
                    hasAlarm |= inbox.takeAlarm();
                }
            }
        }
        return hasAlarm;
    }

    /** The consumers that should ask, also to hear that this node no longer has them; null for none. */
    List<Long> due() {
        if (named == null) {
            return null;
        }
        final Set<Long> due = new TreeSet<>(named);
        all().forEach((number, inbox) -> {
            if (inbox.isDue()) {
                due.add(number);
            } else {
                due.remove(number);
            }
        });
        return due.isEmpty() ? null : List.copyOf(due);
    }

    private Map<Long, ClientRequests.Inbox> all() {
        final Map<Long, ClientRequests.Inbox> all = new TreeMap<>();
        types.forEach(type -> all.putAll(type.inboxesOf(session)));
        return all;
    }
}
