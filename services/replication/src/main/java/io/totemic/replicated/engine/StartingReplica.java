/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.calls.ServiceEnd;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.Account;
import io.totemic.memory.HeavyWork;
import io.totemic.protocol.Level;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.quorum.VoteQuorum;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadLocal;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.Usage;
import io.totemic.replicated.engine.ReplicaSignal.CallExecute;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.replicated.engine.ReplicaSignal.Destroy;
import io.totemic.replicated.engine.ReplicaSignal.EventReceived;
import io.totemic.replicated.engine.ReplicaSignal.FileDue;
import io.totemic.replicated.engine.ReplicaSignal.FileRead;
import io.totemic.replicated.engine.ReplicaSignal.FileWritten;
import io.totemic.replicated.engine.ReplicaSignal.Joined;
import io.totemic.replicated.engine.ReplicaSignal.LifeStored;
import io.totemic.replicated.engine.ReplicaSignal.NameDue;
import io.totemic.replicated.engine.ReplicaSignal.NameJudged;
import io.totemic.replicated.engine.ReplicaSignal.NotJoined;
import io.totemic.replicated.engine.ReplicaSignal.OfNode;
import io.totemic.replicated.engine.ReplicaSignal.Probe;
import io.totemic.replicated.engine.ReplicaSignal.QuorumChanged;
import io.totemic.replicated.engine.ReplicaSignal.RoomShort;
import io.totemic.replicated.engine.ReplicaSignal.Sent;
import io.totemic.spi.HiddenStates;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenStates;
import io.totemic.spi.ReplicaCommand;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.storage.LifeStore;
import io.totemic.storage.RecordFile;
import io.totemic.storage.RecordFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.slf4j.Logger;
import scala.concurrent.ExecutionContext;

/**
 * A replica before it is a member of its group. A durable one reads its file first: as a member, it would keep all
 * others waiting for its report meanwhile.
 */
final class StartingReplica<S, C, R> {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");
    /** An actor stops some time after it was told to, so its successor may start first. */
    private static final Duration PREDECESSOR_STOPS_WITHIN = Duration.ofSeconds(1);

    private static final Duration ASKS_ABOUT_NAME_AFTER = Duration.ofMillis(100);

    private static final String NOT_JOINED =
            "the replica has not joined its group yet, and too many commands are waiting for that";

    /**
     * What a replica has taken from its node, and must give back when it ends.
     *
     * @param turn with its file; null if it stores nothing
     * @param kept empty unless a keeper has opened it
     */
    record Resources(
            TotemicNode node,
            ReplicaRegistry.Registration registration,
            RecordFiles.Turn turn,
            Account account,
            Optional<Keeping.Note> kept) {

        NodeServices services() {
            return NodeServices.of(node);
        }

        /** Whether the replica is that of a keeper, and no application has adopted it. */
        boolean isKept() {
            return kept.isPresent() && !kept.get().isAdopted();
        }

        /** Erases the life and the file of this group. */
        CompletionStage<?> erase(final String group) {
            final CompletableFuture<Done> forgotten = new CompletableFuture<>();
            final LifeStore lives = services().resources().lives();
            // Without its trace, this node would vouch that it has never had the state.
            lives.store(Optional.empty());
            lives.store(group, LifeStore.Life.NONE, () -> {
                if (lives.isFailing()) {
                    forgotten.completeExceptionally(new IOException("the file of lives cannot be written"));
                } else {
                    forgotten.complete(Done.getInstance());
                }
            });
            return (turn == null ? deleteUnused(group) : delete(turn)).thenCompose(deleted -> forgotten);
        }

        /** A replica in memory may have been durable in an earlier release of the application. */
        private CompletionStage<Done> deleteUnused(final String group) {
            return services().resources().files().names().thenCompose(names -> {
                if (!names.contains(RecordFiles.nameOf(group))) {
                    return CompletableFuture.completedFuture(Done.getInstance());
                }
                try (RecordFiles.Turn own = services().resources().files().take(group)) {
                    return delete(own);
                }
            });
        }

        private static CompletionStage<Done> delete(final RecordFiles.Turn of) {
            return of.delete().thenApply(deleted -> Done.getInstance());
        }

        void close() {
            account.close();
            registration.close();
            if (turn != null) {
                turn.close();
            }
        }
    }

    /** The file is not read, because its state would not fit into the heap. */
    private static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooLarge(final String reason) {
            super(reason, null, false, false);
        }
    }

    private final ActorContext<Command<S, C, R>> context;
    private final StashBuffer<Command<S, C, R>> early;
    private final TotemicNode node;
    private final String group;
    private final StateMachine<S, C, R> machine;
    private final ReplicationSettings<S, C> settings;
    private final Usage usage;
    private final Resources resources;
    private final Absences absences;
    private final ClientLine<S, R> client;
    private final ReplicaMemory<S> memory;
    private Watchdog watchdog;
    private LogReplay.Loaded<S> loaded;
    private String refusal;
    private boolean isSecond;
    private boolean isNameOpen;

    StartingReplica(
            final ActorContext<Command<S, C, R>> context,
            final StashBuffer<Command<S, C, R>> early,
            final TotemicNode node,
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final Usage usage,
            final Absences absences,
            final ClientLine<S, R> client,
            final Optional<Keeping.Note> kept) {
        this.client = client;
        this.usage = usage;
        this.absences = absences;
        this.context = context;
        this.early = early;
        this.node = node;
        this.group = group;
        this.machine = machine;
        this.settings = settings;
        final NodeServices services = NodeServices.of(node);
        final ActorRef<Command<S, C, R>> self = context.getSelf();
        resources = new Resources(
                node,
                services.registry().register(group, context.messageAdapter(ReplicaCommand.class, OfNode::new)),
                settings.isDurable() ? services.resources().files().take(group) : null,
                services.budget()
                        .open(group, settings.isDurable(), settings.windowBytes(), () -> self.tell(new RoomShort<>())),
                kept);
        final ActorSystem<?> system = context.getSystem();
        memory = new ReplicaMemory<>(services.resources().headroom(), settings.states(), system.scheduler());
        final Duration handOver = HandOver.limitOf(settings, system);
        // The replica keeps that time itself, unless it is blocked.
        resources
                .registration()
                .onDeparture(giveUp -> system.scheduler()
                        .scheduleOnce(
                                handOver.plus(services.replicaDeadline()),
                                giveUp,
                                ExecutionContext.parasitic$.MODULE$));
    }

    Behavior<Command<S, C, R>> start() {
        if (hiddenStates().mayHide(group)) {
            resources.registration().status(false, "it needs quorum to learn whether the prefix hides a state");
            isNameOpen = true;
            askAboutName();
        } else {
            begin();
        }
        return behavior();
    }

    private void begin() {
        if (settings.isDurable()) {
            load(resources.turn());
        } else {
            join();
        }
    }

    private HiddenStates hiddenStates() {
        return resources.services().resources().hiddenStates();
    }

    private void askAboutName() {
        context.pipeToSelf(
                hiddenStates().verdictOn(node, group),
                (verdict, failure) -> failure == null ? new NameJudged<>(verdict) : new NotJoined<>(failure));
    }

    private Behavior<Command<S, C, R>> onNameJudged(final HiddenStates.Verdict verdict) {
        if (verdict instanceof HiddenStates.AskAgain) {
            context.scheduleOnce(ASKS_ABOUT_NAME_AFTER, context.getSelf(), new NameDue<>());
            return Behaviors.same();
        }
        isNameOpen = false;
        if (verdict instanceof HiddenStates.Refuse refused) {
            REPLICA.error("{}", refused.reason());
            return refuse(refused.reason());
        }
        hiddenStates().forget(group);
        begin();
        return Behaviors.same();
    }

    private Behavior<Command<S, C, R>> behavior() {
        return Behaviors.receive((same, message) -> onMessage(message), (same, signal) -> {
            if (!isSecond && (signal instanceof PostStop || signal instanceof PreRestart)) {
                resources.close();
            }
            return Behaviors.same();
        });
    }

    private void load(final RecordFiles.Turn turn) {
        final ActorRef<Command<S, C, R>> self = context.getSelf();
        resources.registration().onFileNeeded(!turn.isFirst());
        if (resources.registration().isSecond()) {
            context.scheduleOnce(PREDECESSOR_STOPS_WITHIN, self, new FileDue<>(turn));
        }
        // A node that cannot start never gives it a disk.
        node.quorum().lease().exceptionally(failure -> {
            self.tell(new NotJoined<>(failure));
            return null;
        });
        resources
                .registration()
                .status(
                        false,
                        turn.isFirst()
                                ? "it is reading its file"
                                : "it reads its file when the previous replica on this node has ended");
        // Even a streamed file needs a turn: its snapshot may be far larger than the state at the end of its log.
        final HeavyWork.Permit permit = memory.permit();
        context.pipeToSelf(
                turn.submit(file -> askForRoom(file, permit), file -> read(file, permit)),
                (found, failure) -> new FileRead<>(turn, found, failure));
    }

    private CompletableFuture<?> askForRoom(final RecordFile file, final HeavyWork.Permit permit) {
        final long lengthBytes = file.lengthBytes();
        return resources.services().budget().whenStoredStatesCount().thenCompose(counted -> permit.ask(lengthBytes));
    }

    private LogReplay.Loaded<S> read(final RecordFile file, final HeavyWork.Permit permit) {
        try (permit) {
            resources.account().refusalToGrow().ifPresent(reason -> {
                throw new TooLarge(reason);
            });
            file.onProgress(permit::onProgress);
            return new LogReplay<>(group, machine, settings)
                    .read(
                            file,
                            node.self(),
                            resources.services().resources().lives().load(group),
                            resources.services().resources().files().strayOf(group),
                            resources.turn().isFirst());
        }
    }

    private void join() {
        final ActorRef<Command<S, C, R>> self = context.getSelf();
        final ActorRef<MemberEvent> events = context.messageAdapter(MemberEvent.class, EventReceived::new);
        watchdog = new Watchdog(
                new Watchdog.Ward(
                        group,
                        events,
                        answer -> self.tell(new Probe<>(answer)),
                        resources.account().windowBytes(),
                        resources,
                        absences),
                context.getSystem().scheduler());
        context.pipeToSelf(
                node.joinForProcess(
                                group, 0, watchdog, events, resources.account().windowBytes())
                        .thenCompose(joined -> {
                            watchdog.onJoined(joined);
                            return node.quorum().lease().thenApply(lease -> new Joined<S, C, R>(joined, lease));
                        }),
                (joined, failure) -> failure == null ? joined : new NotJoined<>(failure));
    }

    private Behavior<Command<S, C, R>> onMessage(final Command<S, C, R> message) {
        if (message instanceof Joined<S, C, R> joined) {
            NodeServices.of(node)
                    .tellQuorum(new VoteQuorum.SubscribeToRosters(context.messageAdapter(
                            VerdictChanged.class, changed -> new QuorumChanged<>(changed.status()))));
            return Behaviors.withTimers(timers -> early.unstashAll(new ReplicaActor<>(
                    context,
                    timers,
                    joined,
                    resources,
                    watchdog,
                    machine,
                    settings,
                    usage,
                    client,
                    memory,
                    takeLoaded())));
        }
        if (message instanceof NameJudged<S, C, R> judged) {
            return isNameOpen ? onNameJudged(judged.verdict()) : Behaviors.same();
        }
        if (message instanceof NameDue<S, C, R>) {
            askAboutName();
            return Behaviors.same();
        }
        if (message instanceof FileRead<S, C, R> read) {
            return read.turn().equals(resources.turn()) && !isSecond ? onFileRead(read) : Behaviors.same();
        }
        if (message instanceof FileDue<S, C, R> due) {
            return due.turn().equals(resources.turn())
                            && resources.registration().isSecond()
                    ? refuseAsSecond()
                    : Behaviors.same();
        }
        if (message instanceof NotJoined<S, C, R> failed) {
            return refuse(
                    "the replica cannot join its group: " + failed.failure().getMessage());
        }
        switch (message) {
            case Destroy<S, C, R> destroy -> destroy.refusal().accept("the replica has not joined its group");
            case OfNode<S, C, R> ofNode -> onNode(ofNode.command());
            case FileWritten<S, C, R> _,
                    ReplicaSignal.DisksAdvanced<S, C, R> _,
                    Sent<S, C, R> _,
                    LifeStored<S, C, R> _,
                    QuorumChanged<S, C, R> _ -> {
                // Begun before a supervisor restarted this actor.
                return Behaviors.same();
            }
            case ReadLocal<S, C, R> read when isRefusing() -> read.replyTo().tell(emptyView());
            case Execute<S, C, R> execute when isRefusing() -> execute.replyTo().tell(refusal());
            case ReadOrdered<S, C, R> read when isRefusing() -> read.replyTo().tell(refusal());
            case CallExecute<S, C, R> call when isRefusing() -> call.client().accept(refusal());
            case CallRead<S, C, R> call when isRefusing() -> call.answerOnce(refusal());
            default -> early.stash(message);
        }
        return Behaviors.same();
    }

    /** Callbacks keep this object alive, and must not keep the state of the start with it. */
    private LogReplay.Loaded<S> takeLoaded() {
        final LogReplay.Loaded<S> taken = loaded;
        loaded = null;
        return taken;
    }

    private Behavior<Command<S, C, R>> onFileRead(final FileRead<S, C, R> read) {
        if (read.failure() == null) {
            loaded = read.loaded();
            memory.onStateBytes(loaded.fileBytes());
            new BudgetShare<>(resources.account(), machine, loaded.tail())
                    .update(loaded.state(), false, !resources.isKept());
            resources.kept().ifPresent(Keeping.Note::onRead);
            join();
            return Behaviors.same();
        }
        REPLICA.error("{}: {}", group, read.failure().getMessage(), read.failure());
        if (read.failure() instanceof TooLarge) {
            resources.account().close();
        }
        return refuse(String.valueOf(read.failure().getMessage()));
    }

    /** The first replica serves the node, so this one does not count for readiness. */
    private Behavior<Command<S, C, R>> refuseAsSecond() {
        isSecond = true;
        resources.close();
        REPLICA.error("{}", OpenStates.openTwice(group));
        return refuse(OpenStates.openTwice(group));
    }

    private View<S> emptyView() {
        return new View<>(machine.initialState(), Place.NONE, Role.SUSPENDED, null, null);
    }

    /** The actor stays, so that the node is not ready, and clients hear the reason. */
    private Behavior<Command<S, C, R>> refuse(final String reason) {
        refusal = reason;
        resources.kept().ifPresent(Keeping.Note::onRead);
        resources.registration().stuck(refusal);
        final Optional<ServiceEnd> ended = Optional.of(ServiceEnd.Kind.FAILED.because(refusal));
        client.show(new Observation<>(emptyView(), false, false, ended, Level.V0_6, 0, 0, 0, 0, Place.NONE));
        client.flush();
        return early.unstash(behavior(), early.size(), message -> message);
    }

    static void onNode(final ReplicaCommand command) {
        if (command instanceof ReplicaCommand.Depart depart) {
            depart.gone().complete(Done.getInstance());
        } else if (command instanceof ReplicaCommand.ForceRecovery begin) {
            begin.isNeeded().complete(false);
        } else if (command instanceof ReplicaCommand.Export export) {
            export.records().completeExceptionally(new IllegalStateException("it is not a member of its group"));
        }
    }

    private boolean isRefusing() {
        // The rest of the stash is for what cannot be refused.
        return refusal != null || early.size() >= early.capacity() / 2;
    }

    private <T> Answer<T> refusal() {
        return refusal == null ? new TryAgain<>(NOT_JOINED) : new Refused<>(refusal);
    }
}
