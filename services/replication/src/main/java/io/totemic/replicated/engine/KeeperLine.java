/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.Footprint;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.engine.core.Following;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.spi.Keeping;
import io.totemic.spi.StateTypes;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Tells the keeper of a node what it must know of one replica, whoever has opened that. Part of the actor. */
final class KeeperLine {

    private final String group;
    private final Replica core;
    private final StartingReplica.Resources resources;
    private final Keeping keeping;
    private boolean isStored;

    /** {@code isKept} is what {@code core} was told. */
    <S, C, R> KeeperLine(
            final ActorRef<ReplicatedStateMachine.Command<S, C, R>> self,
            final String group,
            final Replica core,
            final StartingReplica.Resources resources,
            final boolean isKept) {
        this.group = group;
        this.core = core;
        this.resources = resources;
        keeping = resources.services().registry().keeping();
        if (isKept && keeping.host() == Keeping.Host.APPLICATION) {
            core.onSpare();
        } else if (isKept
                && resources.turn() != null
                && !resources.kept().orElseThrow().isAsked()) {
            core.onUnasked();
            resources.kept().orElseThrow().whenAsked().thenRun(() -> self.tell(new ReplicaSignal.Asked<>()));
        }
        if (isKept) {
            resources.kept().orElseThrow().whenAdopted().thenRun(() -> self.tell(new ReplicaSignal.Adopted<>()));
        }
    }

    /** Called after each step of the replica. */
    void onStep(final Footprint size, final boolean isServing) {
        if (!isStored && resources.turn() != null && core.rounds().isDurable()) {
            isStored = true;
            StateTypes.ofKept(group).ifPresent(type -> keeping.onStored(group));
        }
        if (resources.kept().isEmpty()) {
            return;
        }
        final Keeping.Note note = resources.kept().get();
        note.onContent(isServing, core.isNew(), isServing && size.whenFull().hasReserve() && size.entries() == 0);
        if (isServing) {
            resources.account().onDurability(isStored);
        }
        if (core.verdict() != Following.Verdict.NEEDED && !note.isUnneeded() && !note.isTakenOver()) {
            keeping.setDeclined(group, core.verdict() == Following.Verdict.DISPOSABLE);
            keeping.onGone(group, new Keeping.Leavers(core.ring(), core.rounds().members()));
            note.onUnneeded();
        }
    }

    /** These members stay in the group only until they have erased the state. */
    void onDestroyed(final List<GroupMember> erasers) {
        keeping.onGone(group, new Keeping.Leavers(core.ring(), erasers));
        resources.kept().ifPresent(Keeping.Note::onDestroyed);
    }
}
