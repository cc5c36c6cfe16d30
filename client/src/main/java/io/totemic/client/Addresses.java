/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Deadline;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The addresses of one server's name. The last answer stays in use while the name cannot be looked up, because a name
 * server fails more often than a node moves. Safe from any thread.
 */
final class Addresses {
    /** A name server that is down answers nothing for many seconds. */
    private static final Duration FRESH_WITHIN = Duration.ofMillis(500);

    /** Looks up a name, and may block for long. */
    interface Resolver {
        InetAddress[] addressesOf(String host) throws UnknownHostException;
    }

    private final String host;
    private final Resolver resolver;
    private final Executor threads;
    private CompletableFuture<Void> lookup = CompletableFuture.completedFuture(null);
    private List<InetAddress> known = List.of();
    private InetAddress lastTried;

    Addresses(final String host, final Resolver resolver, final Executor threads) {
        this.host = host;
        this.resolver = resolver;
        this.threads = threads;
    }

    /** The resolver of the JDK. Its order would send all clients to one node, so only that of IPv4 and IPv6 is kept. */
    static InetAddress[] shuffled(final String host) throws UnknownHostException {
        final InetAddress[] all = InetAddress.getAllByName(host);
        final boolean prefersIpv6 = all[0] instanceof Inet6Address;
        Collections.shuffle(Arrays.asList(all));
        Arrays.sort(all, Comparator.comparing(address -> (address instanceof Inet6Address) != prefersIpv6));
        return all;
    }

    /** Begins a lookup, unless one is under way. */
    synchronized CompletableFuture<Void> refresh() {
        if (lookup.isDone()) {
            lookup = CompletableFuture.runAsync(this::lookUp, threads);
        }
        return lookup;
    }

    private void lookUp() {
        try {
            final List<InetAddress> found = List.of(resolver.addressesOf(host));
            synchronized (this) {
                // A name server may rotate its answer, which must not make a client meet the same address each time.
                known = Stream.concat(known.stream().filter(found::contains), found.stream())
                        .distinct()
                        .toList();
            }
        } catch (final UnknownHostException e) {
            Loop.LOG.debug("The name {} cannot be resolved", host, e);
        }
    }

    /**
     * All addresses, beginning after the one that was tried last. So neither a silent address nor a node without
     * quorum keeps a client from the others.
     *
     * @param firstWithin how long to wait if the name has never been resolved
     */
    List<InetAddress> inTurn(final Duration firstWithin) throws UnknownHostException {
        Deadline.after(known().isEmpty() ? firstWithin : FRESH_WITHIN).awaitUninterruptibly(refresh());
        synchronized (this) {
            if (known.isEmpty()) {
                throw new UnknownHostException(host);
            }
            final List<InetAddress> turns = new ArrayList<>(known);
            Collections.rotate(turns, -(turns.indexOf(lastTried) + 1));
            return turns;
        }
    }

    synchronized List<InetAddress> known() {
        return known;
    }

    synchronized void onTried(final InetAddress address) {
        lastTried = address;
    }
}
