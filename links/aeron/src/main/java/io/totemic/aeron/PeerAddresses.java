/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.config.NodeAddress;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.threads.ThreadShortage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The nodes of the nodelist and their addresses. Names are resolved by a separate thread, because that may take as long
 * as a resolver likes. Names that are not known yet are looked up again and again, and so are those of peers that are
 * not heard, because they may come back with another address. So is the name of this node while it leads elsewhere.
 * The other names are only tried, so that an operator learns of a lost name server before the next restart needs it.
 *
 * <p>Each node has a number, from 0 on, in the order in which nodes were listed. It keeps the number as long as the
 * link exists, even if it is removed and listed again. So what refers to a number remains valid when the nodelist
 * changes. Called by any thread, except for {@link #change} and {@link #close}.
 */
final class PeerAddresses implements AutoCloseable {

    static final long UNKNOWN_INTERVAL_MS = TimeUnit.SECONDS.toMillis(1);
    static final long AWAY_INTERVAL_MS = TimeUnit.SECONDS.toMillis(5);

    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");
    private static final Pattern IPV4_LITERAL = Pattern.compile("[0-9.]+");

    /**
     * A node with the name or literal that the nodelist has for it; empty if it has none on this link, null if the node
     * was removed.
     */
    private static final class Entry {
        private final NodeId node;
        private final String host;

        /** The port that the nodelist has for this node alone. */
        private final OptionalInt ownPort;

        /** Where the node was before. */
        private final Set<InetSocketAddress> former = ConcurrentHashMap.newKeySet();

        private volatile InetSocketAddress known;

        /** The new address of a peer that is still heard at the old one; null if there is none. */
        private volatile InetSocketAddress next;

        /** Where a peer is heard from that is not heard at its address; otherwise null. */
        private volatile InetSocketAddress elsewhere;

        private volatile boolean isResolved;
        private volatile boolean isHeard;
        private volatile boolean isReportedUnknown;

        /** Whether the name has failed its last trial, while its address was in use. */
        private volatile boolean isNameLost;

        Entry(final NodeId node, final String address) {
            this.node = node;
            this.host = address == null ? null : NodeAddress.hostOf(address);
            this.ownPort = address == null
                    ? OptionalInt.empty()
                    : NodeAddress.of(address).port();
            this.isResolved = "".equals(host);
        }

        boolean isListedAs(final String address) {
            return address == null ? host == null : NodeAddress.of(address).equals(new NodeAddress(host, ownPort));
        }

        /** The same node with another name. Its old address is used until the new one is known. */
        Entry renamed(final String newHost) {
            final Entry renamed = new Entry(node, newHost);
            if (newHost != null) {
                renamed.former.addAll(former);
                renamed.known = known;
                renamed.isHeard = isHeard;
            }
            return renamed;
        }

        /** Takes over another address, for a peer that is heard only when it is heard from there. */
        synchronized void found(final InetSocketAddress address) {
            if (known == null) {
                known = address;
            } else if (isHeard) {
                next = address;
            } else {
                moveTo(address);
            }
        }

        synchronized void heard(final boolean newIsHeard) {
            isHeard = newIsHeard;
            if (!isHeard && next != null) {
                moveTo(next);
            }
        }

        synchronized void moveTo(final InetSocketAddress address) {
            former.add(known);
            former.remove(address);
            known = address;
            next = null;
        }

        /** Lets a link-local address lead through this interface. */
        synchronized void scope(final HostInterface carrier) {
            known = scoped(known, carrier);
            elsewhere = scoped(elsewhere, carrier);
        }

        private static InetSocketAddress scoped(final InetSocketAddress address, final HostInterface carrier) {
            return address == null || !HostInterface.isNeededFor(address.getAddress())
                    ? address
                    : new InetSocketAddress(carrier.scope(address.getAddress()), address.getPort());
        }

        boolean isName() {
            return host != null
                    && !host.isEmpty()
                    && host.indexOf(':') < 0
                    && !IPV4_LITERAL.matcher(host).matches();
        }

        boolean isToBeLookedUp(final boolean isInDoubt) {
            return host != null && (!isResolved || (isInDoubt && isName()));
        }
    }

    private final int self;
    private final int port;
    private final LinkHost.NameLookup names;
    private final CountDownLatch firstLookups = new CountDownLatch(1);
    private volatile Entry[] entries;
    private Thread lookups;
    private volatile boolean isLoopbackReported;

    /**
     * Looks up literals at once, and starts to look up names.
     *
     * @param numbered the nodes in the order of their numbers; contains this node
     */
    PeerAddresses(
            final SortedMap<NodeId, String> addresses,
            final NodeId self,
            final int port,
            final LinkHost.NameLookup names,
            final List<NodeId> numbered) {
        this.entries = numbered.stream().map(node -> new Entry(node, null)).toArray(Entry[]::new);
        this.self = numbered.indexOf(self);
        this.port = port;
        this.names = names;
        change(addresses);
    }

    /**
     * Replaces the nodelist, which must contain this node. Until a new name is resolved, its node keeps the old
     * address; so does a peer that is heard, until it is heard from the new one.
     */
    void change(final SortedMap<NodeId, String> addresses) {
        final List<Entry> next = new ArrayList<>();
        for (final Entry entry : entries) {
            final String address = addresses.get(entry.node);
            next.add(entry.isListedAs(address) ? entry : entry.renamed(address));
        }
        addresses.forEach((node, host) -> {
            if (next.stream().noneMatch(entry -> entry.node.equals(node))) {
                next.add(new Entry(node, host));
            }
        });
        entries = next.toArray(Entry[]::new);
        if (Stream.of(entries).noneMatch(Entry::isName)) {
            lookUpAll();
            firstLookups.countDown();
        }
        close();
        if (isToBeContinued()) {
            lookups = new Thread(this::lookUpAgainAndAgain, "totemic-names-" + entries[self].node);
            lookups.setDaemon(true);
            ThreadShortage.startWhenPossible(lookups);
        }
    }

    /** All nodes that have a number, in that order. */
    List<NodeId> numbered() {
        return Stream.of(entries).map(entry -> entry.node).toList();
    }

    /** How many numbers were given to nodes. */
    int numbers() {
        return entries.length;
    }

    /** The node with this number. */
    NodeId node(final int number) {
        return entries[number].node;
    }

    /** Whether the node with this number is in the nodelist, and not this node. */
    boolean isPeer(final int number) {
        return number != self && entries[number].host != null;
    }

    /** Waits until each name has been looked up once, but at most {@code limitMs}. */
    void awaitFirst(final long limitMs) {
        try {
            if (!firstLookups.await(limitMs, TimeUnit.MILLISECONDS)) {
                LOG.warn("Names in the nodelist are still being resolved; the node continues with the addresses known"
                        + " so far");
            }
        } catch (final InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** The addresses that are known. */
    Map<NodeId, InetAddress> resolved() {
        final Map<NodeId, InetAddress> resolved = new HashMap<>();
        for (final Entry entry : entries) {
            if (entry.known != null) {
                resolved.put(entry.node, entry.known.getAddress());
            }
        }
        return resolved;
    }

    /** The names of this node and of peers that are heard, which no longer resolve. */
    Stream<String> lostNames() {
        return Stream.of(entries).filter(entry -> entry.isNameLost).map(entry -> entry.host);
    }

    /** Address of this node; null while it is not known. */
    InetSocketAddress own() {
        return entries[self].known;
    }

    /** What follows the {@code %} in this node's address, as in {@code fe80::1%eth1}; empty if there is none. */
    String ownZone() {
        return zoneOf(entries[self].host);
    }

    /** The same for any address, which may stand in brackets. */
    static String zoneOf(final String host) {
        return host.replaceFirst("[^%]*%?", "").replace("]", "");
    }

    /** This interface has this node's address now. If that is link-local, the peers are reached through it too. */
    void scope(final HostInterface carrier) {
        if (isLinkLocal()) {
            Stream.of(entries).forEach(entry -> entry.scope(carrier));
        }
    }

    private boolean isLinkLocal() {
        return own() != null && HostInterface.isNeededFor(own().getAddress());
    }

    /**
     * Where to send to the node with this number; null while that is not known, or if the node was removed. A peer that
     * is heard only from another address than the nodelist has, may have moved while this node was away.
     */
    InetSocketAddress of(final int number) {
        final Entry entry = entries[number];
        final InetSocketAddress elsewhere = entry.elsewhere;
        return elsewhere == null ? entry.known : elsewhere;
    }

    /** The address for what is to be sent to {@code address}: another one if the node with this number has moved. */
    InetSocketAddress replacing(final int number, final InetSocketAddress address) {
        final Entry entry = entries[number];
        if (address.equals(entry.known)) {
            // Equal link-local addresses may still differ in the index of their interface.
            return entry.known;
        }
        return !entry.former.isEmpty() && entry.former.contains(address) ? of(number) : address;
    }

    /** A frame of the peer with this number came from {@code source}. Returns whether that is its address. */
    boolean onSource(final int number, final InetSocketAddress source) {
        final Entry entry = entries[number];
        if (entry.next != null && entry.next.equals(source)) {
            entry.moveTo(source);
        }
        final boolean isAtItsAddress = source.equals(entry.known);
        if (isAtItsAddress) {
            entry.elsewhere = null;
        } else if (!entry.isHeard && source.getPort() == entry.ownPort.orElse(port) && entry.host != null) {
            entry.elsewhere = source;
        }
        return isAtItsAddress;
    }

    /** Sets whether a peer is heard at its address; while it is, it keeps that address. */
    void isHeard(final int number, final boolean isHeard) {
        entries[number].heard(isHeard);
    }

    private boolean isComplete() {
        return Stream.of(entries).allMatch(entry -> entry.host == null || entry.isResolved);
    }

    /** Whether lookups go on. Literals may need them too: they may name an interface that does not exist yet. */
    private boolean isToBeContinued() {
        return !isComplete() || Stream.of(entries).anyMatch(Entry::isName);
    }

    private void lookUpAgainAndAgain() {
        try {
            while (isToBeContinued()) {
                lookUpAll();
                firstLookups.countDown();
                tryNamesInUse();
                Thread.sleep(isComplete() && !isMisplaced(entries) ? AWAY_INTERVAL_MS : UNKNOWN_INTERVAL_MS);
            }
        } catch (final InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Looks up this node first, because addresses of peers must be of the same family. */
    private void lookUpAll() {
        final Entry[] current = entries;
        if (current[self].isToBeLookedUp(current[self].isName() && isMisplaced(current))) {
            lookUp(current[self]);
        }
        for (final Entry entry : current) {
            if (entry != current[self] && entry.isToBeLookedUp(!entry.isHeard)) {
                lookUp(entry);
            }
        }
        warnOfLoopback(current);
    }

    private void tryNamesInUse() {
        final Entry[] current = entries;
        for (final Entry entry : current) {
            final boolean isInUse = entry.isName() && entry.isResolved && (entry == current[self] || entry.isHeard);
            final boolean isLost = isInUse && !resolves(entry.host);
            if (isLost && !entry.isNameLost) {
                LOG.warn(
                        "{}, the address of node {}, no longer resolves. The cluster goes on, but restart no node"
                                + " until the name server or the name is repaired",
                        entry.host,
                        entry.node);
            } else if (isInUse && !isLost && entry.isNameLost) {
                LOG.info("{}, the address of node {}, resolves again", entry.host, entry.node);
            }
            entry.isNameLost = isLost;
        }
    }

    private boolean resolves(final String name) {
        try {
            return !names.lookUp(name).isEmpty();
        } catch (final UnknownHostException unknown) {
            return false;
        }
    }

    /** Whether this node has an address at which its peers cannot reach this host, as a stale answer gives it. */
    private boolean isMisplaced(final Entry[] current) {
        final InetSocketAddress own = current[self].known;
        return own == null || !LinkSocket.isHere(own.getAddress()) || isAloneOnLoopback(current);
    }

    private boolean isAloneOnLoopback(final Entry[] current) {
        final InetSocketAddress own = current[self].known;
        return own != null
                && own.getAddress().isLoopbackAddress()
                && Stream.of(current)
                        .anyMatch(entry ->
                                entry.known != null && !entry.known.getAddress().isLoopbackAddress());
    }

    /** The first address that this host has, of either family, and on loopback only if there is no other. */
    static InetAddress ownAmong(final List<InetAddress> candidates) {
        return candidates.stream()
                .filter(LinkSocket::isHere)
                .min(Comparator.comparing(InetAddress::isLoopbackAddress))
                .orElse(candidates.get(0));
    }

    private void lookUp(final Entry entry) {
        try {
            // The interface in a peer's address is that of the peer, and may have another name here.
            final List<InetAddress> candidates = names.lookUp(
                    isLinkLocal() && !entry.node.equals(node(self))
                            ? entry.host.replaceFirst("%[^]]*", "")
                            : entry.host);
            final InetSocketAddress found = new InetSocketAddress(
                    entry.node.equals(node(self)) ? ownAmong(candidates) : choose(candidates),
                    entry.ownPort.orElse(port));
            final InetSocketAddress before = entry.known;
            if (!found.equals(before)) {
                entry.found(found);
            }
            if (before != null && !before.equals(found)) {
                logMove(entry, before, found);
            } else if (entry.isReportedUnknown) {
                entry.isReportedUnknown = false;
                LOG.info(
                        "{}, the address of node {}, resolves to {}",
                        entry.host,
                        entry.node,
                        Shown.address(found.getAddress()));
            }
            entry.isResolved = true;
        } catch (final UnknownHostException unknown) {
            if (!entry.isResolved && !entry.isReportedUnknown) {
                entry.isReportedUnknown = true;
                LOG.warn("Cannot resolve {}, the address of node {}; retrying", entry.host, entry.node);
            }
        }
    }

    private static void logMove(final Entry entry, final InetSocketAddress before, final InetSocketAddress found) {
        final String from = Shown.address(before.getAddress());
        final String to = Shown.address(found.getAddress());
        if (entry.isResolved) {
            LOG.info(
                    "Node {} is not heard; its name {} now resolves to {} instead of {}",
                    entry.node,
                    entry.host,
                    to,
                    from);
        } else {
            LOG.info("Node {} has the address {} now, instead of {}", entry.node, to, from);
        }
    }

    /** The first address of this node's family. */
    private InetAddress choose(final List<InetAddress> candidates) {
        final InetSocketAddress own = own();
        if (own == null) {
            return candidates.get(0);
        }
        return candidates.stream()
                .filter(each -> each.getClass() == own.getAddress().getClass())
                .findFirst()
                .orElse(candidates.get(0));
    }

    /** Warns if the name of this node means a loopback address; Debian maps a host's own name to 127.0.1.1. */
    private void warnOfLoopback(final Entry[] current) {
        if (!isLoopbackReported && isAloneOnLoopback(current)) {
            isLoopbackReported = true;
            LOG.warn(
                    "{}, the address of this node, resolves to {}, which no other host can reach: put the real"
                            + " address into /etc/hosts or the nodelist",
                    current[self].host,
                    Shown.address(current[self].known.getAddress()));
        }
    }

    @Override
    public void close() {
        if (lookups != null) {
            lookups.interrupt();
        }
    }
}
