/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares a line with a plain list whose holders are counted anew after each change. */
final class WaitingLineProperties {

    private static final GroupMember REPLICA = new GroupMember(NodeId.of(1), 1);

    @Property(tries = 300, seed = "55")
    void shouldHaveTheHoldersOfAPlainList(@ForAll final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Wish> list = new ArrayList<>();
        WaitingLine line = WaitingLine.EMPTY;
        for (int step = 0; step < 60; step++) {
            final WaitingLine before = line;
            final List<Owner> heldBefore = holdersOf(list);
            final boolean hadWaiters = list.size() > heldBefore.size();
            final int choice = list.isEmpty() ? 0 : random.nextInt(7);
            final Owner changed;
            if (choice < 3) {
                changed = new Owner(REPLICA, step);
                list.add(new Wish(changed, random.nextBoolean()));
                line = line.with(list.get(list.size() - 1));
            } else if (choice < 6) {
                changed = list.remove(random.nextInt(list.size())).owner();
                line = line.without(changed);
            } else {
                changed = list.get(0).owner();
                list.set(0, new Wish(changed, true));
                line = line.sharedBy(changed);
            }

            final List<Owner> held = holdersOf(list);
            assertThat(line.stream().toList()).isEqualTo(list);
            assertThat(line.holderStream().toList()).isEqualTo(held);
            assertThat(list.stream().map(Wish::owner).filter(line::isHeldBy).toList())
                    .isEqualTo(held);
            assertThat(line.firstWaiting())
                    .isEqualTo(list.stream().skip(held.size()).findFirst());
            final boolean isOtherAdmitted =
                    held.stream().anyMatch(owner -> !owner.equals(changed) && !heldBefore.contains(owner));
            assertThat(line.isNewsForHolders(before))
                    .isEqualTo(isOtherAdmitted || hadWaiters != (list.size() > held.size()));
        }
    }

    private static List<Owner> holdersOf(final List<Wish> list) {
        final long readers = list.stream().takeWhile(Wish::isShared).count();
        return list.stream().limit(Math.max(1, readers)).map(Wish::owner).toList();
    }
}
