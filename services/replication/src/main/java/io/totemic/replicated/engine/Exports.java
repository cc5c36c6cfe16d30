/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.FrozenState;
import io.totemic.protocol.group.Position;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.Version;
import io.totemic.spi.ReplicaCommand.Export;
import io.totemic.spi.ReplicaCommand.Exported;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Gives backups the state of one replica at their {@link io.totemic.spi.Cut}. A first ordered read moves the cut past
 * all that was answered before. A second one follows the cut, and so shows that the state at the cut is confirmed. Part
 * of the actor.
 */
final class Exports<S, C, R> {
    private record Taken<S>(S state, Version version) {}

    private final ActorRef<Command<S, C, R>> self;
    private final String group;
    private final Replica core;
    private final Admission<S, C, R> admission;
    private final LocalState<S, C, R> local;
    private final StateMachine<S, C, R> machine;
    private final ReplicaMemory<S> memory;

    /** The exports between their two reads, with the state once this replica has passed their cut. */
    private final Map<Export, Optional<Taken<S>>> open = new LinkedHashMap<>();

    private Position reached;

    Exports(
            final ActorRef<Command<S, C, R>> self,
            final String group,
            final Replica core,
            final Admission<S, C, R> admission,
            final LocalState<S, C, R> local,
            final StateMachine<S, C, R> machine,
            final ReplicaMemory<S> memory) {
        this.self = self;
        this.group = group;
        this.core = core;
        this.admission = admission;
        this.local = local;
        this.machine = machine;
        this.memory = memory;
    }

    void begin(final Export export) {
        admission.read(answer -> {
            if (answer instanceof Done<S> && !local.isDecoding() && export.cut().includes(reached)) {
                open.put(export, Optional.empty());
                export.cut().whenFixed().thenRun(() -> self.tell(new ReplicaSignal.CutFixed<>(export)));
                export.isReady().complete(null);
            } else {
                fail(export);
            }
        });
    }

    /** The message at this position is about to be applied. */
    void before(final Position position) {
        reached = position;
        if (!open.isEmpty()) {
            open.replaceAll((export, taken) -> taken.isPresent() || export.cut().includes(position)
                    ? taken
                    : Optional.of(new Taken<>(local.state(), core.version())));
        }
    }

    void onFixed(final Export export) {
        admission.read(answer -> finish(export, answer));
    }

    /** The round may have undone what was not confirmed. */
    void onRound() {
        open.keySet().forEach(Exports::fail);
        open.clear();
    }

    private void finish(final Export export, final Answer<S> answer) {
        final Optional<Taken<S>> taken = open.getOrDefault(export, Optional.empty());
        open.remove(export);
        if (taken.isEmpty() || !(answer instanceof Done<S>)) {
            fail(export);
            return;
        }
        final byte[] label = Backup.labelOf(group, taken.get().version).encode();
        final FrozenState state = memory.freeze(InspectableMachine.forBackup(machine, taken.get().state), true);
        if (!export.records().complete(new Exported(label, state, memory.estimatedBytes(taken.get().state)))) {
            state.close();
        }
    }

    private static void fail(final Export export) {
        export.records()
                .completeExceptionally(new IllegalStateException("the ring is changing, or the replica is overloaded"));
    }
}
