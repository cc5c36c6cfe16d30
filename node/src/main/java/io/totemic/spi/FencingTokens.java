/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.replicated.Place;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The fencing tokens that a node knows to be current, so that its maps can sweep the fences of past locks. Safe from
 * any thread. Source: {@code docs/decisions/0149-maps-sweep-their-fences.md}.
 */
public final class FencingTokens {

    private record Grant(String key, BooleanSupplier isHeld) {}

    /** Readers share a token, as do the locks that one command has granted. */
    private final Map<Place, Set<Grant>> grants = new ConcurrentHashMap<>();

    private final Set<Predicate<Place>> queues = ConcurrentHashMap.newKeySet();

    private final OlderNodes olderNodes = new OlderNodes();

    /** The nodes that may name their fences as release 0.6 does. */
    public OlderNodes olderNodes() {
        return olderNodes;
    }

    /** This node has granted a lock, to its application or to a client. Returns what ends the grant. */
    public Runnable onGranted(final String key, final Place token, final BooleanSupplier isHeld) {
        final Grant grant = new Grant(key, isHeld);
        grants.compute(token, (same, earlier) -> {
            final Set<Grant> all = earlier == null ? ConcurrentHashMap.newKeySet(1) : earlier;
            all.add(grant);
            return all;
        });
        return () -> grants.computeIfPresent(token, (same, all) -> all.remove(grant) && all.isEmpty() ? null : all);
    }

    /** A queue tells whether one of its jobs is claimed under a token. Returns what ends that. */
    public Runnable addQueue(final Predicate<Place> isClaim) {
        queues.add(isClaim);
        return () -> queues.remove(isClaim);
    }

    /** Whether the lock of this key is certainly held under this token now, so that it has had no later holder. */
    public boolean isHeld(final String key, final Place token) {
        return grants.getOrDefault(token, Set.of()).stream()
                .anyMatch(grant -> grant.key.equals(key) && grant.isHeld.getAsBoolean());
    }

    /** Whether any lock, office, role or job is held under this token. This looks at each running job. */
    public boolean isCurrent(final Place token) {
        return grants.getOrDefault(token, Set.of()).stream().anyMatch(grant -> grant.isHeld.getAsBoolean())
                || queues.stream().anyMatch(queue -> queue.test(token));
    }
}
