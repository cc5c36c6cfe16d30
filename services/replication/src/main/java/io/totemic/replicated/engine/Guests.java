/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.spi.GuestView;
import io.totemic.spi.Visit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/**
 * The sessions of clients that one state knows. Immutable. Source:
 * {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 *
 * <pre>
 * guest      event                               next
 * (none)     attach that may create              hosted
 * any        attach with a greater epoch         hosted by the sender
 * hosted     round in which its host is lost     orphan
 * orphan     attach by its node, in its epoch    hosted by the sender
 * any        revoke                              the same, but no attach or command counts any more
 * any        end at its place, or by its client  (none)
 * any        round that begins a new life        (none)
 * </pre>
 *
 * @param byKey stays the same object while only writes are made, so a host need not look at it after each of them
 * @param lastNumber of the member that was given out last
 * @param ledgerBytes about the memory of all ledgers
 */
record Guests<R>(TreePMap<Long, Guest> byKey, TreePMap<Long, Ledger<R>> ledgers, int lastNumber, long ledgerBytes) {

    static final int GUESTS_MAX = 16_384;

    private static final int GUEST_BYTES = 600;

    static <R> Guests<R> none() {
        return new Guests<>(TreePMap.empty(), TreePMap.empty(), 0, 0);
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    long heapBytes() {
        return (long) GUEST_BYTES * byKey.size() + ledgerBytes;
    }

    Ledger<R> ledgerOf(final long key) {
        final Ledger<R> ledger = ledgers.get(key);
        return ledger == null ? Ledger.empty() : ledger;
    }

    Guests<R> with(final Guest guest) {
        return new Guests<>(byKey.plus(guest.key(), guest), ledgers, lastNumber, ledgerBytes);
    }

    Guests<R> with(final long key, final Ledger<R> ledger) {
        return new Guests<>(
                byKey,
                ledgers.plus(key, ledger),
                lastNumber,
                ledgerBytes - ledgerOf(key).bytes() + ledger.bytes());
    }

    /** Without any guest, nothing is stored, so the numbers begin again. */
    Guests<R> without(final long key) {
        return byKey.size() == 1
                ? none()
                : new Guests<>(
                        byKey.minus(key),
                        ledgers.minus(key),
                        lastNumber,
                        ledgerBytes - ledgerOf(key).bytes());
    }

    Guests<R> attach(
            final GuestCommand.Attach attach,
            final GroupMember sender,
            final Place place,
            final ToLongFunction<R> sizes) {
        final Visit.Identity identity = attach.identity();
        final Guest known = byKey.get(attach.key());
        if (known == null) {
            return attach.mayCreate() && byKey.size() < GUESTS_MAX ? admit(identity, sender, place) : this;
        }
        if (known.isRevoked() || !known.admits(sender, identity.epoch())) {
            return this;
        }
        final Guests<R> hosted = known.isHostedBy(sender, identity.epoch())
                ? this
                : with(new Guest(identity, known.member(), sender, place, false, false));
        return hosted.with(attach.key(), ledgerOf(attach.key()).from(attach.answeredBelow(), sizes));
    }

    /** A guest has the number of a member in another process, which no replica has. */
    private Guests<R> admit(final Visit.Identity identity, final GroupMember sender, final Place place) {
        final int number = lastNumber % (Integer.MAX_VALUE - 1) + 1;
        final GroupMember member = new GroupMember(sender.node(), Integer.MIN_VALUE | number);
        final Guests<R> counted = new Guests<>(byKey, ledgers, number, ledgerBytes);
        return find(member).isPresent()
                ? counted.admit(identity, sender, place)
                : counted.with(new Guest(identity, member, sender, place, false, false));
    }

    /** After a round in which these replicas have stayed. */
    Guests<R> retain(final Set<GroupMember> stayed, final Place place) {
        Guests<R> next = this;
        for (final Guest guest : byKey.values()) {
            if (!guest.isOrphan() && !stayed.contains(guest.host())) {
                RareBranch.GUEST_LOSES_ITS_HOST.reach();
                next = next.with(guest.orphanedAt(place));
            }
        }
        return next;
    }

    /** A copy in which each remembered answer is replaced. */
    Guests<R> withEach(final UnaryOperator<R> change, final ToLongFunction<R> sizes) {
        Guests<R> next = this;
        for (final Map.Entry<Long, Ledger<R>> each : ledgers.entrySet()) {
            final Ledger<R> ledger = each.getValue();
            final TreeMap<Long, R> answers = new TreeMap<>(ledger.answers().toMap());
            answers.replaceAll((number, answer) -> change.apply(answer));
            next = next.with(each.getKey(), Ledger.of(ledger.last(), ledger.floor(), TreePMap.from(answers), sizes));
        }
        return next;
    }

    /** The guest behind this owner; empty for a replica. */
    Optional<GuestView> find(final GroupMember owner) {
        return owner.isProcess()
                ? byKey.values().stream()
                        .filter(guest -> guest.member().equals(owner))
                        .findFirst()
                        .map(Guest::view)
                : Optional.empty();
    }

    List<GuestView> views(final Map<GroupMember, Long> consumers) {
        return byKey.values().stream()
                .map(guest -> guest.view()
                        .withConsumers(
                                consumers.getOrDefault(guest.member(), 0L).intValue()))
                .toList();
    }
}
