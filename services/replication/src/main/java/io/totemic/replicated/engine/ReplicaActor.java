/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import com.typesafe.config.Config;
import io.totemic.ByteGroup;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.ServiceEnd;
import io.totemic.memory.Footprint;
import io.totemic.protocol.Effects;
import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.ReadLocal;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.Usage;
import io.totemic.replicated.core.NewLife;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.replicated.engine.ReplicaSignal.ChangeOver;
import io.totemic.replicated.engine.ReplicaSignal.Destroy;
import io.totemic.replicated.engine.ReplicaSignal.EventReceived;
import io.totemic.replicated.engine.ReplicaSignal.Fenced;
import io.totemic.replicated.engine.ReplicaSignal.FileWritten;
import io.totemic.replicated.engine.ReplicaSignal.Gathered;
import io.totemic.replicated.engine.ReplicaSignal.HandOverDue;
import io.totemic.replicated.engine.ReplicaSignal.Joined;
import io.totemic.replicated.engine.ReplicaSignal.LeasesDue;
import io.totemic.replicated.engine.ReplicaSignal.LifeStored;
import io.totemic.replicated.engine.ReplicaSignal.NodeEnded;
import io.totemic.replicated.engine.ReplicaSignal.OfNode;
import io.totemic.replicated.engine.ReplicaSignal.Probe;
import io.totemic.replicated.engine.ReplicaSignal.QuorumChanged;
import io.totemic.replicated.engine.ReplicaSignal.Sent;
import io.totemic.replicated.engine.ReplicaSignal.SnapshotStep;
import io.totemic.replicated.engine.ReplicaSignal.TickDue;
import io.totemic.replicated.engine.ReplicaSignal.WriteAgain;
import io.totemic.replicated.engine.ReplicaSignal.WriteLifeAgain;
import io.totemic.replicated.engine.core.LogTail;
import io.totemic.replicated.engine.core.Novelty;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.ReplicaSettings;
import io.totemic.replicated.engine.core.Standing;
import io.totemic.replicated.engine.core.StateEffect;
import io.totemic.replicated.engine.core.StatePolicy;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaCommand;
import io.totemic.storage.LifeStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.agrona.LangUtil;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** A replica that has joined its group: passes its inputs to {@link Replica}, and applies the effects. */
final class ReplicaActor<S, C, R> extends AbstractBehavior<Command<S, C, R>> implements ReplicaEffect.Handler {

    private final TimerScheduler<Command<S, C, R>> timers;
    private final ByteGroup group;
    private final GroupLine<S, C, R> line;
    private final DiskLine disks;
    private final LeasedReads<S, C, R> reads;
    private final Usage usage;
    private final QuorumLease lease;
    private final LifeNotes<S, C, R> lives;
    private final Watchdog watchdog;
    private final Ticks<S, C, R> ticks;
    private final StartingReplica.Resources resources;
    private final StateMachine<S, C, R> machine;
    private final ReplicationSettings<S, C> settings;
    private final HandOver<S, C, R> handOver;
    private final Replica core;
    private final KeeperLine keeper;
    private final ForcedRecovery recovery;
    private final ReplicaReport report;
    private final AwaitedOpeners<S, C, R> openers;
    private final Effects<ReplicaEffect> effects = new Effects<>();
    private final Clients<S, R> clients;
    private final Audience<S, C, R> audience;
    private final NodeUsers.User user;

    private final PrimaryGate gate;
    private final boolean needsPrimary;

    private final Admission<S, C, R> admission;
    private final ReplicaMemory<S> memory;
    private final Snapshots<S> snapshots;
    private final TransferLine<S> transfers;
    private final LocalState<S, C, R> local;
    private final BudgetShare<S> share;
    private final Exports<S, C, R> exports;

    /** Null if this replica stores nothing. */
    private final StateLog<S> log;

    /** Null unless the state was destroyed. */
    private Eraser<S, C, R> eraser;

    private boolean hasChanged;
    private boolean isMember;
    private boolean hasLeft;

    /** Why this replica will never serve again; empty if it may. */
    private Optional<ServiceEnd> ended = Optional.empty();

    ReplicaActor(
            final ActorContext<Command<S, C, R>> context,
            final TimerScheduler<Command<S, C, R>> timers,
            final Joined<S, C, R> joined,
            final StartingReplica.Resources resources,
            final Watchdog watchdog,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final Usage usage,
            final ClientLine<S, R> client,
            final ReplicaMemory<S> memory,
            final LogReplay.Loaded<S> loaded) {
        super(context);
        this.timers = timers;
        group = joined.group();
        this.usage = usage;
        lease = joined.lease();
        this.machine = machine;
        this.settings = settings;
        this.resources = resources;
        this.watchdog = watchdog;
        this.memory = memory;
        line = new GroupLine<>(
                context, group, watchdog, usage, resources.account().windowBytes());
        final NodeServices services = resources.services();
        final Config configured = context.getSystem().settings().config().getConfig("totemic.replicas");

        final NewLife newLife =
                settings.newLife() == null ? configured.getEnum(NewLife.class, "new-life") : settings.newLife();
        final Reasons reasons = new Reasons(
                group.name(),
                services.resources().configured(),
                settings.waitingBytesMax(),
                services.resources().files().strayOf(group.name()),
                Optional.ofNullable(loaded).map(found -> Path.of(found.path())));
        final LifeStore.Life stored = services.resources().lives().load(group.name());
        final LogTail tail = loaded == null ? new LogTail(settings.chunkBytes()) : loaded.tail();
        share = new BudgetShare<>(resources.account(), machine, tail);
        final boolean isKept = resources.isKept();
        core = new Replica(
                group.self(),
                new ReplicaSettings(
                        settings.replicas(),
                        settings.chunkBytes(),
                        settings.waitingBytesMax(),
                        settings.heldBackBytesMax(),
                        // A durable state is never given up just because some of its replicas are away.
                        settings.isDurable() && newLife == NewLife.WHEN_QUORATE ? NewLife.WHEN_COMPLETE : newLife,
                        services.resources().configured().size() == 1,
                        usage == Usage.LEASED_READS,
                        isKept,
                        machine instanceof InspectableMachine<S, C, R> inspectable && inspectable.hasGuests(),
                        machine instanceof InspectableMachine<S, C, R> inspectable && inspectable.hasEditions()),
                new Replica.Past(
                        stored.number(),
                        stored.ringSeq(),
                        stored.cluster(),
                        loaded == null ? null : loaded.recovered(),
                        tail));
        final Novelty ifLacking =
                resources.turn() != null && resources.turn().isFirst() ? Novelty.NEW_AND_UNOPENED : Novelty.NEW;
        core.useCensus(roster -> services.resources()
                .lives()
                .census()
                .filter(census -> census.isOf(roster) && census.lacks(group.name()))
                .map(census -> ifLacking)
                .orElse(Novelty.UNKNOWN));
        keeper = new KeeperLine(context.getSelf(), group.name(), core, resources, isKept);
        recovery = new ForcedRecovery(services, core);
        openers = new AwaitedOpeners<>(context.getSelf(), timers, resources.node(), group.name(), settings.replicas());
        report = new ReplicaReport(group.name(), core, reasons, resources, openers);

        clients = new Clients<>(loaded == null ? machine.initialState() : loaded.state(), core.version(), client);
        final ActorRef<Command<S, C, R>> self = context.getSelf();
        ticks = new Ticks<>(timers, services, core);
        log = loaded == null
                ? null
                : new StateLog<>(
                        resources.turn(),
                        group,
                        settings,
                        memory,
                        loaded.path(),
                        ticks.file,
                        written -> self.tell(new FileWritten<>(written)));
        disks = new DiskLine(
                group.self().node(),
                services.disks(),
                core,
                usage,
                () -> self.tell(new ReplicaSignal.DisksAdvanced<>()));
        lives = new LifeNotes<>(self, timers, services.resources().lives(), group.name(), ticks.life);
        snapshots = new Snapshots<>(
                settings,
                memory,
                services.resources()
                        .snapshotThreads()
                        .orElseGet(() -> context.getSystem()
                                .dispatchers()
                                .lookup(DispatcherSelector.fromConfig("totemic.snapshot-dispatcher"))),
                ticks.encoding,
                (owner, outcome) -> self.tell(new SnapshotStep<>(owner, outcome)));
        transfers = new TransferLine<>(
                services.transfers(), snapshots, core, news -> self.tell(new ReplicaSignal.TransferNews<>(news)));
        local = new LocalState<>(machine, settings, clients, snapshots, transfers, memory, report, log);
        handOver = new HandOver<>(timers, HandOver.limitOf(settings, context.getSystem()), report);
        admission = new Admission<>(
                self, settings, core, clients, this, services.resources().terms(), new DiskPromise(core, resources));
        exports = new Exports<>(self, group.name(), core, admission, local, machine, memory);
        reads = new LeasedReads<>(self, timers, group, lease, core, admission);
        // Only primary rings respect the leases of others.
        needsPrimary = StatePolicy.of(newLife).needsPrimaryRing() || usage == Usage.LEASED_READS;
        gate = new PrimaryGate(services);
        audience = new Audience<>(context);
        publish();
        clients.sendReplies();
        user = services.users().onEnd(() -> self.tell(new NodeEnded<>()));
    }

    @Override
    public Receive<Command<S, C, R>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> onEnd())
                .onSignal(PreRestart.class, signal -> {
                    // The actor lives on, so nobody else would end this member, and each round would wait for it.
                    group.leave();
                    audience.onRestart();
                    return onEnd();
                })
                .build();
    }

    private Behavior<Command<S, C, R>> onEnd() {
        // The state machine may have failed at a later command of the same message.
        clients.end("the replica has stopped");
        clients.sendReplies();
        watchdog.close();
        disks.close();
        lives.close();
        recovery.end(false);
        user.close();
        transfers.close();
        memory.close();
        resources.close();
        handOver.complete();
        return this;
    }

    private Behavior<Command<S, C, R>> onMessage(final Command<S, C, R> message) {
        try {
            watchdog.onStep();
            if (ended.isEmpty() && line.acceptance.take()) {
                core.onSendResult(SendResult.Accepted.INSTANCE, effects);
            }
            if (message instanceof ReplicaSignal.CallInOrder<S, C, R> call && call.isUrgent()) {
                line.urge();
            }
            admission.checkLocks();
            admission.on(message);
            audience.on(message);
            if (message instanceof ReadLocal<S, C, R> read) {
                read.replyTo().tell(view());
            } else if (message instanceof CallRead<S, C, R> call) {
                reads.read(call);
            } else if (message instanceof Fenced<S, C, R> fenced) {
                reads.onFenced(fenced);
            } else if (message instanceof Probe<S, C, R> probe) {
                probe.answer().run();
            } else if (message instanceof ReplicaSignal.Leave<S, C, R> leave) {
                hasLeft = true;
                group.leave().whenComplete((done, failure) -> leave.onLeft().run());
            }
            if (hasLeft) {
                return this;
            }
            if (ended.isEmpty()) {
                onInput(message);
                applyEffects();
                if (ended.isEmpty() && core.standing() == Standing.CATCHING_UP) {
                    resources.account().refusalToGrow().ifPresent(this::leaveAsTooSmall);
                }
            } else if (message instanceof OfNode<S, C, R> ofNode) {
                StartingReplica.onNode(ofNode.command());
            } else if (eraser != null) {
                eraser.on(message).ifPresent(outcome -> {
                    end(outcome);
                    resources.close();
                });
            }
            clients.sendReplies();
            return this;
        } catch (final Throwable thrown) {
            final String reason = "the state machine has failed: " + thrown;
            resources.registration().fail(reason);
            end(ServiceEnd.Kind.FAILED.because(reason));
            if (thrown instanceof InvariantViolation broken) {
                resources.services().failStop(broken);
            }
            throw thrown;
        }
    }

    /** To the other replicas this is like a crash, which is what would follow otherwise. */
    private void leaveAsTooSmall(final String reason) {
        report.onTooSmall(reason);
        group.leave();
        local.discard();
        lives.close();
        resources.account().close();
        end(ServiceEnd.Kind.FAILED.because(reason));
    }

    private void end(final ServiceEnd reason) {
        ended = Optional.of(reason);
        watchdog.close();
        transfers.close();
        memory.close();
        resources.registration().sickNodes(List.of());
        recovery.end(false);
        admission.end(reason);
        resources.registration().stuck(reason.explanation());
        // Results go first: who observes the end gives up all commands that are open.
        clients.end(reason.explanation());
        clients.sendReplies();
        publish();
        clients.line().flush();
        handOver.complete();
    }

    private void onInput(final Command<S, C, R> message) {
        if (log != null) {
            log.look();
        }
        if (message instanceof ReplicaSignal.DisksAdvanced<S, C, R>) {
            disks.passOn(effects);
        } else if (message instanceof Gathered<S, C, R>) {
            core.onGathered(effects);
        } else if (message instanceof Destroy<S, C, R> destroy) {
            core.onDestroy(effects).ifPresent(destroy.refusal());
        } else if (message instanceof NodeEnded<S, C, R>) {
            end(ServiceEnd.NODE_ENDED);
        } else if (message instanceof EventReceived<S, C, R> received) {
            onTold(received.event());
        } else if (message instanceof QuorumChanged<S, C, R> changed
                && changed.status().verdict().isQuorate()
                && changed.status().ringId() != null) {
            gate.onRoster(changed.status().ringId()).ifPresent(primary -> {
                core.onConfigurationAgain(gate.pass(primary), effects);
                reportRing();
            });
            core.onRoster(changed.status().ringId(), changed.status().roster(), effects);
            resources.services().budget().onRoster(changed.status().roster().nodes());
        } else if (message instanceof Sent<S, C, R> sent) {
            core.onSendResult(sent.result(), effects);

        } else if (message instanceof LeasesDue<S, C, R> due) {
            reads.awaitEarlierLeases(due.round(), effects);
        } else if (message instanceof ChangeOver<S, C, R> over) {
            core.onChangeOver(over.number(), effects);
        } else if (message instanceof LifeStored<S, C, R> stored) {
            lives.onWritten();
            core.onLifeStored(stored.life(), effects);
        } else if (message instanceof WriteLifeAgain<S, C, R>) {
            lives.write();
        } else if (message instanceof TickDue<S, C, R>) {
            ticks.onDue(lease.nowNs(), effects);
        } else if (message instanceof FileWritten<S, C, R> written) {
            onFileWritten(written.written());
        } else if (message instanceof SnapshotStep<S, C, R> step && step.owner().equals(snapshots)) {
            onSnapshotStep(step.outcome());
        } else if (message instanceof ReplicaSignal.TransferNews<S, C, R> told) {
            transfers.on(told.news(), effects);
        } else if (message instanceof ReplicaSignal.RoomShort<S, C, R>) {
            updateShare();
        } else if (message instanceof ReplicaSignal.Adopted<S, C, R>) {
            onAdopted();
        } else if (message instanceof ReplicaSignal.Asked<S, C, R>) {
            core.onAsked(effects);
        } else if (message instanceof ReplicaSignal.OpenersOverdue<S, C, R>) {
            openers.onOverdue();
            report.updateReadiness();
        } else if (message instanceof ReplicaSignal.DaemonsDue<S, C, R>) {
            openers.look();
        } else if (message instanceof ReplicaSignal.DaemonsFound<S, C, R> found) {
            openers.onFound(found);
            report.updateReadiness();
            hasChanged |= report.cannotBegin();
        } else if (message instanceof WriteAgain<S, C, R>) {
            log.resume();
        } else if (message instanceof OfNode<S, C, R> ofNode) {
            onNode(ofNode.command());
        } else if (message instanceof ReplicaSignal.CutFixed<S, C, R> fixed) {
            exports.onFixed(fixed.export());
        } else if (message instanceof HandOverDue<S, C, R> due) {
            handOver.onDue(due.isOver());
        } else if (message instanceof Joined<S, C, R> joined) {
            throw new IllegalStateException("joined group " + joined.group().name() + " twice");
        }
        recovery.resume(effects);
        if (admission.forbidsWaiting()) {
            core.withdrawWaiting(effects);
        }
    }

    private void onAdopted() {
        core.onAdopted(effects);
        if (!needsPrimary && !core.followsLeasedReads()) {
            gate.open().ifPresent(hidden -> core.onConfigurationAgain(hidden, effects));
        }
        hasChanged = true;
        reportRing();
    }

    private void onSnapshotStep(final Snapshots.Outcome<S> outcome) {
        snapshots.onOutcome();
        if (outcome instanceof Snapshots.Encoded<S> chunk) {
            transfers.onEncoded(chunk, effects);
        } else if (outcome instanceof Snapshots.Decoded<S> decoded) {
            local.onDecoded(decoded.state());
            core.onInstalled(effects);
        } else if (outcome instanceof Snapshots.Failed<S> failed) {
            LangUtil.rethrowUnchecked(failed.failure());
        }
    }

    private void onFileWritten(final StateLog.Written written) {
        if (log.onWritten(written)) {
            timers.startSingleTimer(new WriteAgain<>(), StateLog.WRITTEN_AGAIN_AFTER);
        } else {
            core.onStateBytes(log.snapshotBytes());
        }
        log.look();
        report.onWriteOver(log.trouble());
    }

    private void onNode(final ReplicaCommand command) {
        if (command instanceof ReplicaCommand.ForceRecovery begin) {
            recovery.onRequest(begin.isNeeded(), effects);
        } else if (command instanceof ReplicaCommand.Export export) {
            exports.begin(export);
        } else if (command instanceof ReplicaCommand.Depart depart) {
            handOver.begin(depart.gone());
            core.onDepart(effects);
        }
    }

    private void onTold(final MemberEvent event) {
        isMember |= event instanceof MemberEvent.ConfigurationChanged first
                && first.members().contains(group.self());
        if (!isMember) {
            // For the member that this actor was before a supervisor restarted it.
            return;
        }
        if (event instanceof MemberEvent.FlowControl) {
            core.onFlowControl(effects);
            return;
        }
        if (event instanceof MemberEvent.ConfigurationChanged changed) {
            if (!changed.members().contains(group.self())) {
                end(
                        resources.services().users().isLeaving()
                                ? ServiceEnd.NODE_ENDED
                                : ServiceEnd.Kind.FAILED.because("the replica has been removed from its group"));
                return;
            }
            onConfiguration(changed);
        } else if (event instanceof MemberEvent.Delivered delivered) {
            final long absences = core.ownAbsences() + core.otherAbsences();
            core.onLeastRingSeq(recovery.leastRingSeq());
            exports.before(delivered.position());
            core.onDelivered(delivered, effects);
            hasChanged |= absences != core.ownAbsences() + core.otherAbsences();
            if (core.standing() != Standing.SERVING) {
                report.updateReadiness();
            }
        }
        report.updateSickNodes();
        line.onConsumed(event);
    }

    private void onConfiguration(final MemberEvent.ConfigurationChanged changed) {
        hasChanged |= core.ring() == null;
        resources.services().resources().fencingTokens().olderNodes().onRing(changed.configuration());
        recovery.onRing(changed.configuration());
        core.onShown(clients.version());
        core.onConfiguration(needsPrimary || core.followsLeasedReads() ? gate.pass(changed) : changed, effects);
        reportRing();
    }

    private void reportRing() {
        report.onRing(gate.isClosed());
        report.updateReadiness();
    }

    private void publish() {
        final S shown = clients.state();
        final boolean isDurable = resources.isKept() ? core.rounds().isDurable() : settings.isDurable();
        resources
                .registration()
                .show(isDurable || clients.isDurable(), () -> InspectableMachine.contentOf(machine, shown));
        if (machine instanceof InspectableMachine<S, C, R> inspectable && inspectable.hasGuests()) {
            resources.registration().showGuests(() -> inspectable.guestsOf(shown));
        }
        final View<S> view = view();
        audience.publish(view);
        clients.line()
                .show(new Observation<>(
                        view,
                        (core.shortage() != null && core.shortage().isLost()) || report.cannotBegin(),
                        report.isFirstStart(),
                        ended,
                        core.level(),
                        core.ownAbsences(),
                        core.otherAbsences(),
                        local.replacements(),
                        0,
                        core.rounds().firstPlace()));
    }

    private void applyEffects() {
        disks.follow();
        effects.drainTo(effect -> effect.applyTo(this));
        if (local.isReplayDue()) {
            local.runReplay(core, lease::nowNs, resources.services().replicaDeadline(), effects);
            effects.drainTo(effect -> effect.applyTo(this));
        }
        final long stateBytes = snapshots.estimatedBytes(local.state());
        if (stateBytes > 0) {
            core.onStateBytes(stateBytes);
        }
        if (ended.isEmpty()) {
            local.account(core, effects);
            effects.drainTo(effect -> effect.applyTo(this));
        }
        updateShare();
        if (!local.isFull()) {
            line.acknowledge();
        }
        if (log != null && resources.account().isDiskShort() && !local.isDecoding()) {
            log.dropWaste(local.state());
        }
        if (log != null && log.isWriteDue() && ended.isEmpty()) {
            // While a snapshot is decoded, the file still gets the state from before the round.
            log.write(
                    local.state(),
                    core.level().sharesOneLog(),
                    local.isDecoding() ? () -> {} : disks.reportOf(log.version()));
        }
        if (core.hasMoreToSend()) {
            line.acceptance.await();
        }
        ticks.keepRunning();
        if (eraser == null && (clients.takeChange() || hasChanged)) {
            hasChanged = false;
            publish();
        }
    }

    private void updateShare() {
        final boolean isServing = core.standing() == Standing.SERVING && !local.isDecoding();
        final boolean knowsLimit = !resources.isKept() || (isServing && core.hasOnlyKeepers());
        final Footprint size = share.update(local.state(), isServing, knowsLimit);
        if (ended.isEmpty()) {
            keeper.onStep(size, isServing);
            watchdog.onContent(isServing && size.entries() == 0);
        }
    }

    private View<S> view() {
        return new View<>(
                clients.state(),
                clients.place(),
                ended.isEmpty() ? roleOf(core) : Role.SUSPENDED,
                core.ring(),
                group.self());
    }

    private static Role roleOf(final Replica core) {
        return switch (core.standing()) {
            case SERVING -> Role.SERVING;
            case CATCHING_UP -> Role.CATCHING_UP;
            case FORGOTTEN -> Role.FORGOTTEN;
            case BETWEEN_RINGS, SUSPENDED -> Role.SUSPENDED;
        };
    }

    @Override
    public void multicast(final ReplicaEffect.Multicast effect) {
        line.multicast(effect.message(), core.rounds().confirmation());
    }

    @Override
    public void awaitEarlierLeases(final ReplicaEffect.AwaitEarlierLeases effect) {
        getContext().getSelf().tell(new LeasesDue<>(effect.round()));
    }

    @Override
    public void onState(final StateEffect effect) {
        if (effect instanceof StateEffect.Apply) {
            resources.kept().ifPresent(Keeping.Note::onUse);
        } else if (effect instanceof StateEffect.Retain) {
            exports.onRound();
        }
        local.on(effect);
    }

    @Override
    public void refuse(final ReplicaEffect.Refuse effect) {
        clients.answer(effect.ownRequest(), report.answerTo(effect.refusal()), report.answerTo(effect.refusal()));
    }

    @Override
    public void erase(final ReplicaEffect.Erase effect) {
        // The audience hears of it when the files of all nodes are gone.
        ended = Optional.of(ServiceEnd.DESTROYED);
        admission.end(ServiceEnd.DESTROYED);
        report.onDestroyed();
        keeper.onDestroyed(effect.erasure().members());
        resources.account().erase();
        lives.close();
        local.discard();
        eraser = new Eraser<>(getContext(), timers, effect.erasure(), group, line, resources);
    }

    @Override
    public void disown(final ReplicaEffect.Disown effect) {
        group.leave();
        local.discard();
        lives.close();
        end(ServiceEnd.Kind.FAILED.because(report.onDisowned(effect)));
    }

    @Override
    public void beginLife(final ReplicaEffect.BeginLife effect) {
        report.onNewLife(effect.shortage());
    }

    @Override
    public void storeLife(final ReplicaEffect.StoreLife effect) {
        lives.note(new LifeStore.Life(
                effect.life(), effect.ringSeq(), core.rounds().replicaSet().cluster()));
    }

    @Override
    public void ask(final ReplicaEffect.Ask effect) {
        report.onNeed(effect.need());
    }

    @Override
    public void depart(final ReplicaEffect.Depart effect) {
        handOver.complete();
    }

    @Override
    public void standingChanged(final ReplicaEffect.StandingChanged effect) {
        hasChanged = true;
        if (ended.isEmpty()) {
            report.onStanding(effect.standing());
            if (usage == Usage.LEASED_READS) {
                report.checkLeasedReads();
            }
        }
    }

    @Override
    public void awaitMoreChanges(final ReplicaEffect.AwaitMoreChanges effect) {
        getContext().getSelf().tell(new ChangeOver<>(effect.number()));
    }
}
