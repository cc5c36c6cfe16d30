/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.NamePrefix;
import io.totemic.TotemicNode;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.replicated.StateKind;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.StateType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** Lock tables, as the rest of a node knows them. */
public final class LockType implements StateType, LockEngine {

    /** Locks of which each has a group of its own: those of singletons, and any that programs on 0.6 have. */
    public static final StateKind SINGLES = StateKind.of("lock");

    public static final StateKind SINGLETONS = new StateKind("singleton", "singleton", SINGLES.groupOf("singleton/"));

    @Override
    public Behavior<LockTable.Command> table(
            final TotemicNode node, final String name, final Optional<Duration> delay) {
        return LockTableActor.create(
                node, TableForm.ofTable(name), delay.map(RingWatch::checked).orElse(null));
    }

    /** The table of the singleton that the application calls so. Its one lock has the key of an election. */
    public static Behavior<LockTable.Command> tableOfSingleton(
            final TotemicNode node, final String given, final Optional<Duration> delay) {
        final TableForm form = TableForm.ofSingleton(node.services().resolve(SINGLETONS::groupOf, given));
        return LockTableActor.create(node, form, delay.map(RingWatch::checked).orElse(null));
    }

    /** Runs a table that nobody else on this node can find. */
    public static TableCalls spawn(final TotemicNode node, final Behavior<LockTable.Command> table) {
        return new TableCalls(
                node.services().spawn(table, "totemic-locks", ReplicaDispatcher.PROPS),
                () -> {},
                NamePrefix.NONE,
                LocalCalls.UNSEEN);
    }

    @Override
    public TableCalls open(final TotemicNode node, final String name) {
        final String group = TABLES.checkedGroupOf(name);
        final NodeServices services = NodeServices.of(node);
        final NamePrefix keys = LockEngine.prefixOfKeys(node, name);
        final Runnable onClose = services.registry().expect(group);
        final var table = services.spawn(table(node, name, Optional.empty()), "totemic-locks", ReplicaDispatcher.PROPS);
        return services.openStates()
                .open(group, false, () -> new TableCalls(table, onClose, keys, services.localCalls()));
    }

    /** The methods of a table for an actor of {@link #table}, so that histories can call one table in both ways. */
    public static Locks handleOf(final ActorRef<LockTable.Command> table) {
        return new Locks(
                "", new TableCalls(table, () -> {}, NamePrefix.NONE, LocalCalls.UNSEEN), NamePrefix.NONE, false);
    }

    @Override
    public StateKind kind() {
        return TABLES;
    }

    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        return open(node, name);
    }

    @Override
    public List<StateKind> otherKinds() {
        return List.of(Candidate.ELECTIONS, SINGLES, SINGLETONS);
    }

    @Override
    public boolean holdsData() {
        return false;
    }

    /** A table that is opened again grants nothing for the takeover delay. */
    @Override
    public Optional<String> defaultGroup() {
        return Optional.of(TABLES.groupOf(LockEngine.DEFAULT_TABLE));
    }
}
