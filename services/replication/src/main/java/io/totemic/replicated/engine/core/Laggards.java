/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The members that lack the state of the current round, and how far each has got. This follows from the order, so all
 * members know the same. The source of the round offers each of them what it alone needs.
 */
final class Laggards {

    private final Map<GroupMember, List<Version>> resumed = new TreeMap<>();
    private final Map<GroupMember, Integer> thousandths = new TreeMap<>();

    /** Those to which this replica has made an offer, in this round or in an earlier one. */
    private final Set<GroupMember> receivers = new TreeSet<>();

    void onRoundOver() {
        resumed.clear();
        thousandths.clear();
    }

    /** Earlier transfers will lead this member to these versions. */
    void onResuming(final GroupMember member, final List<Version> versions) {
        resumed.put(member, versions);
    }

    /** The round has chosen a state. An absent member keeps its offers, because it may be back in a moment. */
    void onChosen(final Agreement agreement, final Effects<ReplicaEffect> out) {
        agreement.lagging().forEach(member -> thousandths.put(member, 0));
        final NodeSet present = agreement.reports().present();
        for (final GroupMember receiver : List.copyOf(receivers)) {
            if (present.contains(receiver.node()) && !(contains(receiver) && resumed.containsKey(receiver))) {
                withdraw(receiver, out);
            }
        }
    }

    /** Called only by the source. */
    void offer(final Agreement agreement, final LogTail tail, final Effects<ReplicaEffect> out) {
        for (final GroupMember member : thousandths.keySet()) {
            final Transfer transfer = new Transfer(agreement.round(), agreement.source(), member);
            receivers.add(member);
            out.add(Stream.concat(resumed.getOrDefault(member, List.of()).stream(), agreement.basesOf(member).stream())
                    .filter(base -> tail.end().equals(agreement.chosen()) && tail.reaches(base))
                    .findFirst()
                    .<TransferStep>map(base -> new TransferStep.OfferEntries(transfer, tail.since(base)))
                    .orElseGet(() -> new TransferStep.OfferSnapshot(transfer)));
        }
    }

    void onFetched(final GroupMember member, final int newThousandths) {
        thousandths.replace(member, newThousandths);
    }

    /** The member has the state. */
    void remove(final GroupMember member, final Effects<ReplicaEffect> out) {
        thousandths.remove(member);
        withdraw(member, out);
    }

    private void withdraw(final GroupMember member, final Effects<ReplicaEffect> out) {
        if (receivers.remove(member)) {
            out.add(new TransferStep.Withdraw(member));
        }
    }

    boolean isEmpty() {
        return thousandths.isEmpty();
    }

    boolean contains(final GroupMember member) {
        return thousandths.containsKey(member);
    }

    /** Whether one of them may be fetching from this replica. */
    boolean areServedHere() {
        return receivers.stream().anyMatch(this::contains);
    }

    /** Those that have not said that they have all bytes. */
    List<GroupMember> fetching() {
        return thousandths.keySet().stream()
                .filter(member -> thousandths.get(member) < ReplicaMessage.Fetched.ALL)
                .toList();
    }

    /** How far the slowest has got, from 0 to 1. */
    double share() {
        return (double) Collections.min(thousandths.values()) / ReplicaMessage.Fetched.ALL;
    }
}
