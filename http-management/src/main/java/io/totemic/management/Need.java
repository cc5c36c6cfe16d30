/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.util.Map;

/**
 * What a route asks of its caller. Source: {@code docs/decisions/0171-routes-deny-by-default.md}. A route that shows
 * names also leaves out those that its {@link Viewer} may not see.
 */
enum Need {
    /** Everybody is answered. */
    NOTHING,

    /** Details of the ring: any token or the loopback interface, unless the server has no tokens at all. */
    RING,

    /** Names that applications have chosen: any token, or the loopback interface. */
    NAMES,

    /** What Corosync shows only on the host: the credentials of operators, or the loopback interface. */
    HOST,

    /** The keys of locks: any token. */
    KEYS,

    /** The credentials of operators. A change also needs a writable server. */
    OPERATOR;

    private static final Map<String, Need> BY_PATH = Map.ofEntries(
            Map.entry("/", NOTHING),
            Map.entry("/openapi.json", NOTHING),
            Map.entry("/ready", NOTHING),
            Map.entry("/alive", NOTHING),
            Map.entry("/metrics", NOTHING),
            Map.entry("/cluster/status", NOTHING),
            Map.entry("/cluster/members", NOTHING),
            Map.entry("/cluster/members/{node}", NOTHING),
            Map.entry("/cluster/quorum", NOTHING),
            Map.entry("/cluster/ring", NOTHING),
            Map.entry("/cluster/events", RING),
            Map.entry("/cluster/history", RING),
            Map.entry("/cluster/links", RING),
            Map.entry("/cluster/rates", RING),
            Map.entry("/cluster/live", RING),
            Map.entry("/cluster/keys", RING),
            Map.entry("/cluster/drops", RING),
            Map.entry("/cluster/capabilities", RING),
            Map.entry("/cluster/groups", NAMES),
            Map.entry("/cluster/replicas", NAMES),
            Map.entry("/cluster/leaders", NAMES),
            Map.entry("/cluster/roles", NAMES),
            Map.entry("/cluster/sessions", NAMES),
            Map.entry("/cluster/cmap", HOST),
            Map.entry("/cluster/locks", KEYS));

    /** For a path as the OpenAPI document has it. A route that the table lacks is for operators. */
    static Need of(final String path) {
        return BY_PATH.getOrDefault(path, OPERATOR);
    }
}
