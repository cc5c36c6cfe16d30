/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.protocol.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The sessions that clients have with this node, as its gateways show them to operators. Safe from any thread. */
public final class HostedSessions {

    /**
     * One session.
     *
     * @param key the same as in the {@link GuestView}s of a lasting session
     * @param name empty if the session ends with this node, since those have no names
     * @param address from which its heartbeats come; empty if that is not known
     * @param age since it was opened on this node, or has moved here
     * @param silence since its last heartbeat
     * @param locks how many it holds or waits for
     */
    public record Session(
            long key,
            NodeId node,
            Optional<String> name,
            Duration timeout,
            String address,
            Duration age,
            Duration silence,
            int locks,
            boolean isRevoked) {}

    /** A gateway. {@code revoke} makes it give no more leases to the session with a key. */
    public record Source(Supplier<List<Session>> sessions, LongConsumer revoke) {}

    private final List<Source> sources = new CopyOnWriteArrayList<>();

    /** Returns what removes the source again. */
    public Runnable add(final Source source) {
        sources.add(source);
        return () -> sources.remove(source);
    }

    public List<Session> all() {
        return sources.stream()
                .flatMap(source -> source.sessions.get().stream())
                .toList();
    }

    public void revoke(final long key) {
        sources.forEach(source -> source.revoke.accept(key));
    }
}
