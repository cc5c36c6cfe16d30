/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;
import io.totemic.protocol.Effects;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a lagging replica has fetched, or still fetches. Each round adds a transfer, which leads from the state that an
 * earlier round has chosen to that of the new one. So a snapshot that takes three rings to arrive is followed by two
 * short runs of entries, and nothing is sent twice.
 */
final class Chain {

    /** Beyond this, the entries after the first unfinished transfer are sent again in one piece. */
    static final int LINKS_MAX = 32;

    private static final class Link {
        private final Transfer transfer;
        private final Version end;
        private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
        private int bytes;
        private int totalBytes = -1;
        private boolean isSnapshot;

        /** Null until all entries are here. */
        private LogTail.Received entries;

        private Link(final Transfer transfer, final Version end) {
            this.transfer = transfer;
            this.end = end;
        }

        private boolean isComplete() {
            return bytes == totalBytes;
        }

        /** Without the first byte. Each chunk is dropped when it has been read. */
        private ByteSource content() {
            final ByteSource content = ByteSource.of(bytes, chunks::removeFirst);
            content.take(1);
            return content;
        }
    }

    private final List<Link> links = new ArrayList<>();

    /**
     * Gives up what is not worth waiting for in a new round.
     *
     * @param isAble whether a source can still finish its transfers
     * @return the versions that the rest leads to, the latest first
     */
    List<Version> resume(final Predicate<GroupMember> isAble, final Effects<ReplicaEffect> out) {
        cutAt(indexOf(link -> !link.isComplete() && (link.bytes == 0 || !isAble.test(link.transfer.source()))), out);
        if (links.size() >= LINKS_MAX) {
            cutAt(Math.min(indexOf(link -> !link.isComplete()) + 1, LINKS_MAX / 2), out);
        }
        return links.reversed().stream().map(link -> link.end).toList();
    }

    void add(final Transfer transfer, final Version chosen, final Effects<ReplicaEffect> out) {
        links.add(new Link(transfer, chosen));
        out.add(new TransferStep.Start(transfer));
    }

    /** Returns whether the bytes belong to this chain. */
    boolean onBytes(
            final Transfer transfer, final byte[] bytes, final int totalBytes, final Effects<ReplicaEffect> out) {
        final int index = indexOf(link -> link.transfer.equals(transfer));
        if (index == links.size()) {
            return false;
        }
        final Link link = links.get(index);
        if (link.bytes == 0 && bytes.length > 0 && bytes[0] == Transfer.SNAPSHOT) {
            link.isSnapshot = true;
            drop(0, index, out);
        }
        link.chunks.addLast(bytes);
        link.bytes += bytes.length;
        link.totalBytes = totalBytes;
        if (link.isComplete() && !link.isSnapshot && link.bytes > 0) {
            link.entries = LogTail.Received.decode(link.content().takeRest()).orElse(null);
            int first = index;
            while (link.entries != null
                    && first > 0
                    && !links.get(first - 1).end.equals(link.entries.base())) {
                first--;
            }
            drop(first, index, out);
        }
        return true;
    }

    /** Returns whether the transfer belonged to this chain. The later ones go with it. */
    boolean onLost(final Transfer transfer, final Effects<ReplicaEffect> out) {
        final int index = indexOf(link -> link.transfer.equals(transfer));
        final boolean isKnown = index < links.size();
        cutAt(index, out);
        return isKnown;
    }

    /** Whether all has arrived that leads to the state of this round. */
    boolean isComplete(final Round round) {
        return !links.isEmpty()
                && links.getLast().transfer.round().equals(round)
                && links.stream().allMatch(Link::isComplete);
    }

    /** Whether a complete chain is unbroken, and begins with a snapshot or at one of these versions. */
    boolean leadsFrom(final List<Version> bases) {
        List<Version> reached = bases;
        for (final Link link : links) {
            final boolean fits = link.entries != null
                    && reached.contains(link.entries.base())
                    && link.entries.end().equals(link.end);
            if (!fits && !link.isSnapshot) {
                return false;
            }
            reached = List.of(link.end);
        }
        return true;
    }

    /** Empties a chain that {@link #leadsFrom} a state of this replica. */
    Missed take() {
        final Link first = links.getFirst();
        final List<LogEntry> entries = links.stream()
                .filter(link -> !link.isSnapshot)
                .flatMap(link -> link.entries.entries().stream())
                .toList();
        links.clear();
        return first.isSnapshot
                ? new Missed(first.content(), new LogTail.Received(first.end, entries))
                : new Missed(null, new LogTail.Received(first.entries.base(), entries));
    }

    void clear(final Effects<ReplicaEffect> out) {
        cutAt(0, out);
    }

    /** The members that still owe bytes. */
    List<GroupMember> sources() {
        return links.stream()
                .filter(link -> !link.isComplete())
                .map(link -> link.transfer.source())
                .distinct()
                .toList();
    }

    /** The bytes that have arrived. */
    long bytes() {
        return links.stream().mapToLong(link -> link.bytes).sum();
    }

    /** Those of them that were written while the first transfer was under way. */
    long laterBytes() {
        return links.isEmpty() ? 0 : bytes() - links.getFirst().bytes;
    }

    /** The part of the bytes that has arrived, from 0 to 1. */
    double share() {
        final long totalBytes =
                links.stream().mapToLong(link -> link.totalBytes).sum();
        return links.stream().allMatch(link -> link.totalBytes > 0) && totalBytes > 0
                ? (double) bytes() / totalBytes
                : 0;
    }

    /** The number of links if none matches. */
    private int indexOf(final Predicate<Link> which) {
        return (int) links.stream().takeWhile(which.negate()).count();
    }

    private void cutAt(final int index, final Effects<ReplicaEffect> out) {
        drop(index, links.size(), out);
    }

    private void drop(final int from, final int to, final Effects<ReplicaEffect> out) {
        final List<Link> dropped = links.subList(from, to);
        dropped.stream()
                .filter(link -> !link.isComplete())
                .forEach(link -> out.add(new TransferStep.Cancel(link.transfer)));
        dropped.clear();
    }
}
