/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.core.TableState.Changed;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class TableStateTest {

    private static final GroupMember FIRST = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember SECOND = new GroupMember(NodeId.of(2), 1);
    private static final Owner A = new Owner(FIRST, 1);
    private static final Owner B = new Owner(SECOND, 1);
    private static final Owner C = new Owner(SECOND, 2);
    private static final boolean SHARED = true;
    private static final boolean ALONE = false;

    private long index;
    private TableState table = TableState.EMPTY;

    @Test
    void shouldGiveSharersOneTokenAndTheNextOwnerAGreaterOne() {
        begin();
        acquire("a", A, SHARED);
        acquire("a", B, SHARED);
        acquire("a", C, ALONE);
        final Place shared = table.queue("a").token();
        assertThat(table.queue("a").line().holders()).isEqualTo(2);

        release("a", A);
        assertThat(table.queue("a").token()).isEqualTo(shared);
        release("a", B);
        assertThat(table.queue("a").token()).isGreaterThan(shared);
        assertThat(table.holders("a")).containsExactly(NodeId.of(2));
        release("a", C);
        assertThat(table.size()).isZero();
        assertThat(table.bytes()).isZero();
    }

    @Test
    void shouldLetThoseInWhoWaitedBehindAWriterThatGivesUp() {
        begin();
        acquire("a", A, SHARED);
        acquire("a", B, ALONE);
        acquire("a", C, SHARED);
        release("a", B);

        assertThat(table.queue("a").line().holders()).isEqualTo(2);
    }

    @Test
    void shouldRefuseWhoeverDoesNotWait() {
        begin();
        acquire("a", A, SHARED);

        assertThat(table.acquire("a", B, ALONE, false, next()).outcome()).isEqualTo(Outcome.BUSY);
        assertThat(table.acquire("a", B, SHARED, false, next()).outcome()).isEqualTo(Outcome.QUEUED);
        assertThat(table.acquire("b", B, ALONE, false, next()).outcome()).isEqualTo(Outcome.QUEUED);
    }

    @Test
    void shouldRememberWhichLocksAreContestedUntilTheyAreSettled() {
        begin();
        acquire("shared", A, SHARED);
        acquire("alone", A, ALONE);
        acquire("alone", B, ALONE);
        acquire("other", B, ALONE);
        table = table.retain(new TreeSet<>(List.of(SECOND)), next());
        final Place lost = new Place(1, index);

        assertThat(isUncontested("alone", ALONE)).isFalse();
        assertThat(isUncontested("alone", SHARED)).isFalse();
        assertThat(isUncontested("shared", ALONE)).isFalse();
        assertThat(isUncontested("shared", SHARED)).isTrue();
        assertThat(isUncontested("other", ALONE)).isTrue();
        release("alone", B);
        assertThat(isUncontested("alone", ALONE)).as("while nobody has it").isFalse();

        table = table.settle(new Place(1, lost.index() - 1), next());
        assertThat(table.hasContested()).as("settled too early").isTrue();
        table = table.settle(lost, next());
        assertThat(table.hasContested()).isFalse();
        assertThat(table.size()).as("what nobody has is forgotten").isEqualTo(1);
    }

    /** Anybody may hold any lock that a lost state knew of. */
    @Test
    void shouldContestEverythingInANewLife() {
        begin();
        acquire("a", A, ALONE);
        table = table.retain(new TreeSet<>(List.of(FIRST, SECOND)), new Place(2, 1));
        assertThat(isUncontested("b", SHARED)).isFalse();
        assertThat(table.acquire("b", B, SHARED, false, new Place(2, 2)).outcome())
                .isEqualTo(Outcome.STARTING);

        table = table.settle(new Place(2, 1), new Place(2, 3));
        assertThat(isUncontested("b", SHARED)).isTrue();
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseMoreThanCanBeSent() {
        begin();
        final String key = "k".repeat(1_000);
        Outcome outcome = Outcome.QUEUED;
        long number = 0;
        while (outcome == Outcome.QUEUED) {
            number++;
            final Changed changed = table.acquire(key + number, new Owner(FIRST, number), ALONE, true, next());
            table = changed.state();
            outcome = changed.outcome();
        }

        assertThat(outcome).isEqualTo(Outcome.FULL);
        assertThat(table.bytes()).isBetween(TableState.BYTES_MAX - 4_000, TableState.BYTES_MAX);
        release(key + 1, new Owner(FIRST, 1));
        assertThat(table.acquire("short", B, ALONE, true, next()).outcome()).isEqualTo(Outcome.QUEUED);
    }

    @Test
    void shouldArriveAsItWasSent() {
        begin();
        acquire("a", A, SHARED);
        acquire("lock of ž", B, ALONE);
        acquire("lock of ž", C, SHARED);
        table = table.retain(new TreeSet<>(List.of(SECOND)), next());

        final TableState received = TableCodec.decode(TableCodec.encode(table));

        assertThat(received.queues()).isEqualTo(table.queues());
        assertThat(received.bytes()).isEqualTo(table.bytes());
        assertThat(received.hasContested()).isTrue();
        assertThat(TableCodec.encode(received)).isEqualTo(TableCodec.encode(table));
        assertThat(received.queue("lock of ž").line().stream())
                .containsExactly(new Wish(B, ALONE), new Wish(C, SHARED));
    }

    /** The first agreement of the replicas, after which everything is settled. */
    private void begin() {
        table = table.retain(new TreeSet<>(List.of(FIRST, SECOND)), next());
        table = table.settle(new Place(1, index), next());
    }

    private void acquire(final String key, final Owner owner, final boolean isShared) {
        table = table.acquire(key, owner, isShared, true, next()).state();
    }

    private void release(final String key, final Owner owner) {
        table = table.release(key, owner, next()).state();
    }

    private boolean isUncontested(final String key, final boolean isShared) {
        return table.isUncontested(table.queue(key), isShared);
    }

    private Place next() {
        return new Place(1, ++index);
    }
}
