/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockEngine;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;

/**
 * How the replicas of a table are named, and what they exchange.
 *
 * @param isSingle whether it is the table of a singleton, which {@link SingleLockMachine} describes
 */
record TableForm(String name, String group, boolean isSingle) {

    static TableForm ofTable(final String name) {
        return new TableForm(name, LockEngine.TABLES.groupOf(name), false);
    }

    static TableForm ofSingleton(final String name) {
        final String group = LockType.SINGLETONS.checkedGroupOf(name);
        return new TableForm(LockType.SINGLES.nameOf(group), group, true);
    }

    ReplicatedType<TableState, Change, Outcome> type() {
        return isSingle
                ? LockReplica.typeOf(
                        group,
                        new SingleLockMachine(),
                        ReplicationSettings.ofInMemory(SingleLockMachine.CHANGES, SingleLockMachine.STATES))
                : LockReplica.typeOf(
                        group,
                        new LockTableMachine(),
                        ReplicationSettings.ofInMemory(LockTableMachine.CHANGES, LockTableMachine.STATES));
    }
}
