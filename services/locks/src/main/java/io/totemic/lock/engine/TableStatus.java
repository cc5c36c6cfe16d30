/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.calls.ServiceEnd;
import io.totemic.lock.Leader;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.Role;
import io.totemic.spi.NodeServices;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a table tells of itself: its locks, its leader, and why it does not serve. Part of the actor of the table. */
final class TableStatus {

    private final TotemicNode node;
    private final String group;
    private final TableRoom room;
    private final LockReplica<TableState, Change, Outcome> replica;
    private final RingWatch<?> watch;
    private final TableRequests requests;
    private Optional<Consumer<TableCalls.Snapshot>> watcher = Optional.empty();
    private TableCalls.Snapshot shown = TableCalls.Snapshot.UNKNOWN;

    /** Why nothing is granted any more; empty if that is not so. */
    private Optional<ServiceEnd> ended = Optional.empty();

    TableStatus(
            final TotemicNode node,
            final String group,
            final TableRoom room,
            final LockReplica<TableState, Change, Outcome> replica,
            final RingWatch<?> watch,
            final TableRequests requests) {
        this.requests = requests;
        this.node = node;
        this.group = group;
        this.room = room;
        this.replica = replica;
        this.watch = watch;
    }

    /** The first reason stays. */
    void onEnded(final ServiceEnd reason) {
        ended = Optional.of(ended.orElse(reason));
    }

    Optional<ServiceEnd> ended() {
        return ended;
    }

    void watch(final Consumer<TableCalls.Snapshot> newWatcher) {
        watcher = Optional.of(newWatcher);
        show();
    }

    void show() {
        if (watcher.isPresent()) {
            shown = switch (watch.standing()) {
                case IN_FORCE ->
                    new TableCalls.Snapshot(
                            replica.view().state(), replica.view().place(), true);
                case AGREEING -> new TableCalls.Snapshot(shown.state(), shown.place(), false);
                case SUSPENDED -> TableCalls.Snapshot.UNKNOWN;
            };
            watcher.get().accept(shown);
        }
    }

    LockTable.State stateOf(final String key) {
        final View<TableState> view = replica.view();
        if (view == null) {
            return new LockTable.State(Role.SUSPENDED, List.of(), 0);
        }

        final TableState state = requests.withoutUnlocked(view.state(), key);
        final List<NodeId> holders = state.owners(key).stream()
                .limit(state.holders(key).size())
                .map(replica.client.reception()::nodeOf)
                .toList();
        return new LockTable.State(replica.role(), holders, state.requests(key) - holders.size());
    }

    void tellLeader(final Consumer<Supplier<Optional<Leader>>> client) {
        if (watch.standing() == RingWatch.Standing.IN_FORCE) {
            final var leader = Leaders.in(replica.view().state(), replica.client.reception());
            NodeServices.of(node)
                    .configured()
                    .exceptionally(ended -> List.of())
                    .thenAccept(nodes -> client.accept(() -> leader.apply(nodes)));
        } else {
            client.accept(Leaders.unknown(whyNotServing()));
        }
    }

    Event eventOf(final String key, final TableEffect.Tell effect) {
        return switch (effect.notice()) {
            case GRANTED -> new LockTable.Granted(key, effect.token());
            case SUSPENDED -> new LockTable.Suspended(key);
            case WANTED_SHARED -> new LockTable.Wanted(key, Mode.SHARED);
            case WANTED_ALONE -> new LockTable.Wanted(key, Mode.EXCLUSIVE);
            case LOST -> new LockTable.Lost(key);
            case RELEASED -> new LockTable.Released(key);
            case BUSY -> new LockTable.NotGranted(key, Reason.BUSY, "others hold the lock or wait for it");
            case TAKEOVER -> new LockTable.NotGranted(key, Reason.NOT_SERVING, LockEngine.TAKEOVER);
            case STARTING -> new LockTable.NotGranted(key, Reason.NOT_SERVING, LockEngine.STARTING);
            case SUSPENDED_TABLE -> notServing(key);
            case FULL -> new LockTable.NotGranted(key, Reason.FULL, room.refusal());
        };
    }

    Event notServing(final String key) {
        return new LockTable.NotGranted(key, Reason.NOT_SERVING, whyNotServing());
    }

    private String whyNotServing() {
        return ended.isEmpty()
                ? NodeServices.of(node)
                        .registry()
                        .reasonOf(group)
                        .or(watch::delayOfLease)
                        .orElse("the ring has not confirmed the request in time")
                : ended.orElseThrow().explanation();
    }
}
