/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.ByteGroup;
import io.totemic.async.LockScope;
import io.totemic.async.Reply;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.engine.core.Round;
import io.totemic.spi.HiddenStates;
import io.totemic.spi.ReplicaCommand;
import io.totemic.storage.RecordFiles;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages that a replica receives from its own parts and from its node. */
sealed interface ReplicaSignal<S, C, R> extends ReplicatedStateMachine.Internal<S, C, R> {

    /** Commands of the {@link ReplicaClient}. */
    record CallInOrder<S, C, R>(long series, List<Item<C>> commands, boolean isUrgent)
            implements ReplicaSignal<S, C, R> {
        /** A command with the number of its call, and the locks that it was taken under. */
        record Item<C>(long call, C command, LockScope scope, Optional<Spacers<C>> spacers, boolean isWrite) {}
    }

    /** The replica is about to stop. It leaves its group, and runs {@code onLeft} when that is ordered. */
    record Leave<S, C, R>(Runnable onLeft) implements ReplicaSignal<S, C, R> {}

    /** The place of this export is known now. */
    record CutFixed<S, C, R>(ReplicaCommand.Export export) implements ReplicaSignal<S, C, R> {}

    record CallExecute<S, C, R>(C command, Consumer<Answer<R>> client) implements ReplicaSignal<S, C, R> {}

    /** Beside the answer, the client gets what tells any thread whether that state is still the latest of all. */
    record CallRead<S, C, R>(boolean isOrdered, boolean followsSeries, BiConsumer<Answer<S>, BooleanSupplier> client)
            implements ReplicaSignal<S, C, R> {

        void answerOnce(final Answer<S> answer) {
            client.accept(answer, () -> false);
        }
    }

    record Fenced<S, C, R>(CallRead<S, C, R> call, Optional<ReadFence> fence) implements ReplicaSignal<S, C, R> {}

    record LeasesDue<S, C, R>(Round round) implements ReplicaSignal<S, C, R> {}

    record Joined<S, C, R>(ByteGroup group, QuorumLease lease) implements ReplicaSignal<S, C, R> {}

    record EventReceived<S, C, R>(MemberEvent event) implements ReplicaSignal<S, C, R> {}

    record Sent<S, C, R>(SendResult result) implements ReplicaSignal<S, C, R> {}

    record QuorumChanged<S, C, R>(QuorumStatus status) implements ReplicaSignal<S, C, R> {}

    /** The node is short of memory or of disk, so the replica must trim its log tail or its file. */
    record RoomShort<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record Gathered<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record ChangeOver<S, C, R>(long number) implements ReplicaSignal<S, C, R> {}

    record OfNode<S, C, R>(ReplicaCommand command) implements ReplicaSignal<S, C, R> {}

    record LifeStored<S, C, R>(long life) implements ReplicaSignal<S, C, R> {}

    record FileRead<S, C, R>(RecordFiles.Turn turn, LogReplay.Loaded<S> loaded, Throwable failure)
            implements ReplicaSignal<S, C, R> {}

    record FileDue<S, C, R>(RecordFiles.Turn turn) implements ReplicaSignal<S, C, R> {}

    record FileWritten<S, C, R>(StateLog.Written written) implements ReplicaSignal<S, C, R> {}

    /** The disks may have enough to confirm more. */
    record DisksAdvanced<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record SnapshotStep<S, C, R>(Snapshots<S> owner, Snapshots.Outcome<S> outcome) implements ReplicaSignal<S, C, R> {}

    record TransferNews<S, C, R>(TransferLine.News news) implements ReplicaSignal<S, C, R> {}

    record WriteAgain<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record WriteLifeAgain<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record DaemonsDue<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record DaemonsFound<S, C, R>(NodeSet keepers, NodeSet voters) implements ReplicaSignal<S, C, R> {}

    record TickDue<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record Probe<S, C, R>(Runnable answer) implements ReplicaSignal<S, C, R> {}

    record HandOverDue<S, C, R>(boolean isOver) implements ReplicaSignal<S, C, R> {}

    record NotJoined<S, C, R>(Throwable failure) implements ReplicaSignal<S, C, R> {}

    record Destroy<S, C, R>(Consumer<String> refusal) implements ReplicaSignal<S, C, R> {}

    record Erased<S, C, R>(Throwable failure) implements ReplicaSignal<S, C, R> {}

    record ErasureOverdue<S, C, R>() implements ReplicaSignal<S, C, R> {}

    /** The application goes on with this replica of its keeper. */
    record Adopted<S, C, R>() implements ReplicaSignal<S, C, R> {}

    /** A client wants the state that its daemon had only followed. */
    record Asked<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record OpenersOverdue<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record NodeEnded<S, C, R>() implements ReplicaSignal<S, C, R> {}

    record Receipt<S, C, R>(ActorIdentity receipt) implements ReplicaSignal<S, C, R> {}

    record ForClient<S, C, R>(ReplicaClient.Signal<S, R> signal) implements ReplicaSignal<S, C, R> {}

    record SubscriberEnded<S, C, R>(ActorRef<View<S>> subscriber) implements ReplicaSignal<S, C, R> {}

    // From a ReplicatedService to its actor.

    record Attach<S, C, R>(PendingCalls calls, Consumer<ServiceEnd> close, Consumer<Observation<S>> observer)
            implements ReplicaSignal<S, C, R> {}

    record CallDraft<S, C, R>(Draft<S, C> draft, LockScope scope, Reply<?> interest, Consumer<Answer<R>> client)
            implements ReplicaSignal<S, C, R> {}

    /** Stores the limit of the state. */
    record CallLimit<S, C, R>(LimitRequest<S, C, R> request, Reply<?> interest) implements ReplicaSignal<S, C, R> {}

    record Abandoned<S, C, R>(long call) implements ReplicaSignal<S, C, R> {}

    record CallDestroy<S, C, R>(Future<?> interest, Consumer<Answer<Void>> client) implements ReplicaSignal<S, C, R> {}

    record Close<S, C, R>() implements ReplicaSignal<S, C, R> {}

    /** The node has told whether its prefix would hide a state. */
    record NameJudged<S, C, R>(HiddenStates.Verdict verdict) implements ReplicaSignal<S, C, R> {}

    /** It is time to ask the node again whether its prefix would hide a state. */
    record NameDue<S, C, R>() implements ReplicaSignal<S, C, R> {}
}
