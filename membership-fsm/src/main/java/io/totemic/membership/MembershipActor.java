/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.core.MembershipDeadline;
import io.totemic.membership.core.MembershipEffect;
import io.totemic.membership.core.MembershipFsm;
import io.totemic.membership.core.MembershipInput;
import io.totemic.membership.core.MembershipSettings;
import io.totemic.membership.core.SealReport;
import io.totemic.membership.health.core.HealthCheck;
import io.totemic.membership.health.core.PulseFindings;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OlderJoin;
import io.totemic.protocol.message.Trial;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * The actor of the membership protocol of one node. {@link MembershipFsm} forms rings, and {@link HealthCheck} finds
 * the nodes that hold them up.
 */
public final class MembershipActor extends AbstractBehavior<MembershipActor.Command>
        implements MembershipEffect.Handler {

    /** Commands of this actor. */
    public sealed interface Command extends ProtocolMessage {}

    /** Provides the actors to which this actor sends. Must be the first command. */
    public record Wire(ActorRef<RingControl> tracker, ActorRef<SealRing> holder) implements Command {}

    /** Starts the protocol. Sent once the link is up. */
    public record Start(BooleanSupplier lacksQuorum) implements Command {}

    /** A JOIN or LEAVE was received. */
    public record JoinReceived(Join join) implements Command {}

    /** A JOIN or LEAVE of a node that is too old was received. No other frames of that process follow. */
    public record OlderJoinReceived(OlderJoin join) implements Command {}

    /** A node that was too old has restarted, and its frames follow again. */
    public record RefusalEnded(NodeId node) implements Command {}

    /** A commit token was received. */
    public record CommitTokenReceived(CommitToken token) implements Command {}

    /** A merge detect was received. */
    public record MergeDetectReceived(MergeDetect message) implements Command {}

    /** A beacon was received. */
    public record BeaconReceived(Beacon beacon) implements Command {}

    /** A trial was received. */
    public record TrialReceived(Trial trial) implements Command {}

    /**
     * From the token holder: the ring has made no progress since {@code sinceNs}, and this node has been missing the
     * same message since {@code missingSinceNs}. Each of the times is {@code Deadlines.NONE} if that is not so any
     * longer.
     */
    public record RingStalled(RingId ringId, long sinceNs, long missingSinceNs, int aru) implements Command {}

    /**
     * From the lease.
     *
     * @param silenceNs the value of {@code totemic.silence} that is in force; 0 if none is
     * @param isWaitingForDisk whether this node cannot synchronise its ring before a write has ended
     * @param rule says which nodes have most of the votes
     */
    public record LeaseNews(long silenceNs, boolean isWaitingForDisk, PrimaryRule rule) implements Command {
        public static final LeaseNews NONE = new LeaseNews(0, false, PrimaryRule.QUORATE);
    }

    /** From the retransmit tracker: node {@code from} sends on another ring. */
    public record ForeignFrameSeen(NodeId from, RingId ringId) implements Command {}

    /** From the retransmit tracker: the old ring is sealed. */
    public record RingSealed(SealReport report) implements Command {}

    /** From the token holder: no token arrived within the token timeout. */
    public record TokenLost(RingId ringId) implements Command {}

    /** From the token holder: the aru does not advance because this node fails to receive messages. */
    public record FailedToReceive(RingId ringId) implements Command {}

    /** The process of {@code node} has ended. */
    public record NodeEnded(NodeId node) implements Command {}

    /** Pulses show that these members stall again and again. */
    public record NodesStall(NodeSet nodes) implements Command {}

    /** Pulses show that these members are silent. */
    public record NodesSilent(NodeSet nodes) implements Command {}

    /** Pulses show that this member and another one miss each other. */
    public record LinkBroken(NodeSet end) implements Command {}

    /** Pulses show something new about the nodes outside the ring. */
    public record AbsentNodes(PulseFindings findings) implements Command {}

    /** The quorum lease has run out on this ring, or else it needs another term. */
    public record LeaseEnded(RingId ringId, boolean hasRunOut) implements Command {}

    /**
     * Allows the nodes that a ring can work with to join again at once. Sent when a decision requires nodes that are
     * absent.
     */
    public record Readmit() implements Command {}

    /** Another ring than this one is needed, with the same members, and a sequence above {@code leastSeq} unless 0. */
    public record RenewRing(RingId ringId, long leastSeq) implements Command {}

    /** From the token holder: the first token of the ring was accepted. */
    public record FirstTokenSeen(RingId ringId) implements Command {}

    /** From the token holder: recovery is complete. */
    public record RecoveryComplete(RingId ringId) implements Command {}

    /** A node has sent its nodelist. */
    public record NodelistReceived(Nodelist message) implements Command {}

    /** This node has the edition of the nodelist with this number, which the cluster has agreed on. */
    public record EditionChanged(ClusterId cluster, long number) implements Command {}

    /** Send later editions of the nodelist to {@code adopter} when other nodes have them. */
    public record Adopt(ActorRef<LaterNodelist> adopter) implements Command {}

    /**
     * Other nodes have a later edition of the nodelist than this node.
     *
     * @param edition its number
     * @param nodes all its nodes, this one included
     */
    public record LaterNodelist(ClusterId cluster, long edition, List<Nodelist.Entry> nodes)
            implements ProtocolMessage {}

    /** The configuration was reloaded. The node itself remains the same. */
    public record SettingsChanged(MembershipSettings settings) implements Command {}

    /** Requests the status. */
    public record GetStatus(ActorRef<MembershipStatus> replyTo) implements Command {}

    /** Announces to the other nodes that this node leaves, then replies. */
    public record Leave(ActorRef<Done> replyTo) implements Command {}

    private record RingSeqPersisted(long seq, Throwable failure) implements Command {}

    private record StoreAgain() implements Command {}

    private record DeadlinesDue(long atNs) implements Command {}

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private static final long STORE_AGAIN_NS = 1_000_000_000L;

    private MembershipSettings settings;
    private final RingTime time;
    private final MembershipFrames frames;
    private final RingIdStore store;
    private final MembershipFsm fsm;
    private BooleanSupplier lacksQuorum = () -> false;
    private final MembershipProbe probe;
    private final StepWatch watch;
    private final MembershipLog log = new MembershipLog();
    private final Alarm alarm;
    private final Effects<MembershipEffect> effects = new Effects<>();
    private final HealthKeeper health;
    private final Alarm storeAgain;

    /** The sequence whose write has failed and is repeated. */
    private OptionalLong unstoredSeq = OptionalLong.empty();

    private ActorRef<RingControl> tracker;
    private ActorRef<SealRing> holder;
    private ActorRef<LaterNodelist> adopter;

    /**
     * Creates the behaviour of the membership protocol of one node. Must run on the ring loop of the node.
     *
     * @param random returns a random number from 0 (inclusive) to its argument (exclusive)
     * @param longFrameBytes length of the longest data frame that this node sends, without its envelope
     */
    public static Behavior<Command> create(
            final MembershipSettings settings,
            final RingTime time,
            final MembershipFrames frames,
            final RingIdStore store,
            final LongUnaryOperator random,
            final MembershipProbe probe,
            final int longFrameBytes) {
        return Behaviors.setup(context -> new MembershipActor(
                context, settings, time, frames, store, new MembershipFsm(settings, random), probe, longFrameBytes));
    }

    private MembershipActor(
            final ActorContext<Command> context,
            final MembershipSettings settings,
            final RingTime time,
            final MembershipFrames frames,
            final RingIdStore store,
            final MembershipFsm fsm,
            final MembershipProbe probe,
            final int longFrameBytes) {
        super(context);
        this.settings = settings;
        this.time = time;
        this.frames = frames;
        this.store = store;
        this.fsm = fsm;
        this.probe = probe;
        watch = new StepWatch(probe);
        final ActorRef<Command> self = context.getSelf();
        alarm = time.alarm(() -> self.tell(new DeadlinesDue(time.nowNs())));
        storeAgain = time.alarm(() -> self.tell(new StoreAgain()));
        health = new HealthKeeper(settings, fsm, frames, probe, this::exclude, longFrameBytes);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(
                        JoinReceived.class,
                        m -> step(
                                m.join().isLeave() ? MembershipInput.LEAVE : MembershipInput.JOIN,
                                () -> fsm.onJoin(m.join(), time.nowNs(), effects)))
                .onMessage(
                        OlderJoinReceived.class,
                        m -> step(MembershipInput.NODE_ENDED, () -> fsm.onOlderJoin(m.join(), time.nowNs(), effects)))
                .onMessage(RefusalEnded.class, m -> {
                    fsm.onRefusalEnded(m.node());
                    return this;
                })
                .onMessage(DeadlinesDue.class, m -> onDeadlinesDue(m.atNs()))
                .onMessage(
                        CommitTokenReceived.class,
                        m -> step(
                                MembershipInput.COMMIT_TOKEN,
                                () -> fsm.onCommitToken(m.token(), time.nowNs(), effects)))
                .onMessage(
                        MergeDetectReceived.class,
                        m -> step(
                                MembershipInput.MERGE_DETECT,
                                () -> fsm.onMergeDetect(m.message(), time.nowNs(), effects)))
                .onMessage(
                        ForeignFrameSeen.class,
                        m -> step(
                                MembershipInput.FOREIGN_MESSAGE,
                                () -> fsm.onForeignMessage(m.from(), m.ringId(), time.nowNs(), effects)))
                .onMessage(BeaconReceived.class, m -> {
                    health.check().onBeacon(m.beacon(), time.nowNs());
                    return checkHealth(time.nowNs());
                })
                .onMessage(TrialReceived.class, m -> {
                    health.onTrial(m.trial(), time.nowNs());
                    return this;
                })
                .onMessage(RingStalled.class, this::onRingStalled)
                .onMessage(LeaseNews.class, m -> {
                    health.onLease(m);
                    return checkHealth(time.nowNs());
                })
                .onMessage(StoreAgain.class, m -> {
                    unstoredSeq.ifPresent(this::store);
                    return this;
                })
                .onMessage(TokenLost.class, this::onTokenLost)
                .onMessage(FailedToReceive.class, m -> {
                    TOTEM.error("FAILED TO RECEIVE");
                    return step(
                            MembershipInput.FAILED_TO_RECEIVE,
                            () -> fsm.onFailedToReceive(m.ringId(), time.nowNs(), effects));
                })
                .onMessage(NodesSilent.class, m -> {
                    if (!m.nodes().and(fsm.installedMembers()).isEmpty()) {
                        health.check().onSilentMember(time.nowNs());
                    }
                    return step(MembershipInput.NODE_SILENT, () -> fsm.onSilent(m.nodes(), time.nowNs(), effects));
                })
                .onMessage(
                        LinkBroken.class,
                        m -> step(MembershipInput.NODE_SILENT, () -> fsm.onLinkBroken(m.end(), time.nowNs(), effects)))
                .onMessage(LeaseEnded.class, m -> {
                    if (m.hasRunOut() && isOperationalOn(m.ringId())) {
                        health.check().onEndingRing(time.nowNs());
                    }
                    return step(MembershipInput.LEASE_ENDED, () -> fsm.onLeaseEnded(m.ringId(), time.nowNs(), effects));
                })
                .onMessage(NodesStall.class, m -> {
                    health.onStalling(m.nodes(), time.nowNs());
                    return checkHealth(time.nowNs());
                })
                .onMessage(AbsentNodes.class, m -> {
                    fsm.exclusions().onPulses(m.findings());
                    return checkHealth(time.nowNs());
                })
                .onMessage(
                        RenewRing.class,
                        m -> step(
                                MembershipInput.LEASE_ENDED,
                                () -> fsm.onRenewalAsked(m.ringId(), m.leastSeq(), time.nowNs(), effects)))
                .onMessage(Readmit.class, m -> {
                    log.readmitted(fsm.exclusions().readmit(time.nowNs()));
                    return checkHealth(time.nowNs());
                })
                .onMessage(NodeEnded.class, m -> {
                    TOTEM.info("The process of node {} has ended", m.node());
                    return step(MembershipInput.NODE_ENDED, () -> fsm.onEnded(m.node(), time.nowNs(), effects));
                })
                .onMessage(
                        RingSealed.class,
                        m -> step(
                                MembershipInput.SEAL_REPORT, () -> fsm.onSealReport(m.report(), time.nowNs(), effects)))
                .onMessage(RingSeqPersisted.class, this::onRingSeqPersisted)
                .onMessage(
                        FirstTokenSeen.class,
                        m -> step(MembershipInput.FIRST_TOKEN, () -> fsm.onFirstToken(m.ringId())))
                .onMessage(
                        RecoveryComplete.class,
                        m -> step(
                                MembershipInput.RECOVERY_COMPLETE,
                                () -> fsm.onRecoveryComplete(m.ringId(), time.nowNs(), effects)))
                .onMessage(
                        NodelistReceived.class,
                        m -> step(MembershipInput.NODELIST, () -> fsm.onNodelist(m.message(), time.nowNs(), effects)))
                .onMessage(
                        EditionChanged.class,
                        m -> step(
                                MembershipInput.EDITION,
                                () -> fsm.onEdition(m.cluster(), m.number(), time.nowNs(), effects)))
                .onMessage(Adopt.class, m -> {
                    adopter = m.adopter();
                    return this;
                })
                .onMessage(SettingsChanged.class, m -> {
                    settings = m.settings();
                    fsm.onSettings(settings);
                    health.onSettings(settings);
                    return this;
                })
                .onMessage(GetStatus.class, m -> {
                    m.replyTo()
                            .tell(new MembershipStatus(
                                    fsm.stateName(),
                                    fsm.ringId(),
                                    fsm.installedRingId(),
                                    fsm.installedMembers(),
                                    log.gatherEntered(),
                                    log.operationalEntered(),
                                    fsm.peers(),
                                    fsm.linkFaults(),
                                    fsm.levels(),
                                    health.sickNodes()));
                    return this;
                })
                .onMessage(Leave.class, m -> {
                    step(MembershipInput.OWN_LEAVE, () -> fsm.leave(effects));
                    m.replyTo().tell(Done.getInstance());
                    return this;
                })
                .onMessage(Wire.class, m -> {
                    tracker = m.tracker();
                    holder = m.holder();
                    return this;
                })
                .onMessage(Start.class, m -> {
                    lacksQuorum = m.lacksQuorum();
                    return step(MembershipInput.START, () -> {
                        fsm.start(store.load(), time.nowNs(), effects);
                        TOTEM.debug("Created or loaded sequence id {} for this ring.", fsm.ringId());
                    });
                })
                .build();
    }

    private Behavior<Command> onTokenLost(final TokenLost lost) {
        if (isOperationalOn(lost.ringId())) {
            log.tokenLost(settings);
            health.check().onEndingRing(time.nowNs());
        }
        return step(MembershipInput.TOKEN_LOST, () -> fsm.onTokenLost(lost.ringId(), time.nowNs(), effects));
    }

    private boolean isOperationalOn(final RingId ringId) {
        return ringId.equals(fsm.ringId()) && fsm.stateName() == StateName.OPERATIONAL;
    }

    private Behavior<Command> onRingStalled(final RingStalled stalled) {
        health.onLastProgress(stalled.sinceNs());
        if (stalled.sinceNs() != Deadlines.NONE) {
            health.check().onStalled(stalled.sinceNs());
            health.check().onMissingData(stalled.missingSinceNs(), stalled.aru());
        } else if (isOperationalOn(stalled.ringId())) {
            health.check().onProgress();
        }
        return checkHealth(time.nowNs());
    }

    private Behavior<Command> onRingSeqPersisted(final RingSeqPersisted persisted) {
        if (persisted.failure() != null) {
            // With exclude_sick: no, the other members would wait for this node for ever.
            Invariants.check(
                    settings.excludesSick(),
                    "ring sequence %s cannot be stored: %s",
                    Long.toHexString(persisted.seq()),
                    persisted.failure().getMessage());
            // The protocol goes on waiting: a node that used the sequence now could use it again after a crash.
            if (unstoredSeq.isEmpty()) {
                log.notStored(persisted.failure());
            }
            unstoredSeq = OptionalLong.of(persisted.seq());
            storeAgain.set(time.nowNs() + STORE_AGAIN_NS);
            return this;
        }
        unstoredSeq = OptionalLong.empty();
        return step(
                MembershipInput.RING_SEQ_PERSISTED,
                () -> fsm.onRingSeqPersisted(persisted.seq(), time.nowNs(), effects));
    }

    /**
     * Uses the time at which the alarm fired, not the current time: if the process was suspended in between, the
     * awaited frames may have arrived but not been read yet.
     */
    private Behavior<Command> onDeadlinesDue(final long nowNs) {
        for (MembershipDeadline due = fsm.pollDeadline(nowNs); due != null; due = fsm.pollDeadline(nowNs)) {
            final MembershipDeadline deadline = due;
            apply(MembershipInput.of(deadline), () -> fsm.onDeadline(deadline, nowNs, effects));
        }
        return checkHealth(time.nowNs());
    }

    private Behavior<Command> step(final MembershipInput input, final Runnable call) {
        apply(input, call);
        return checkHealth(time.nowNs());
    }

    private void apply(final MembershipInput input, final Runnable call) {
        watch.begin(input, fsm.stateName());
        call.run();
        effects.drainTo(effect -> {
            watch.saw(effect);
            effect.applyTo(this);
        });
        watch.end(fsm.ringId());
    }

    /** Lets the health check see what has changed, and sets the alarm for both cores. */
    private Behavior<Command> checkHealth(final long nowNs) {
        fsm.onQuorum(lacksQuorum.getAsBoolean(), nowNs);
        final long healthNs = health.advance(nowNs);
        alarm.set(Math.min(fsm.nextDeadlineNs(), healthNs));
        return this;
    }

    private void exclude(final NodeSet nodes) {
        apply(MembershipInput.NODE_SILENT, () -> fsm.onSilent(nodes, time.nowNs(), effects));
    }

    @Override
    public void sendJoin(final MembershipEffect.SendJoin effect) {
        frames.broadcastJoin(effect.join());
    }

    @Override
    public void sendRefusal(final MembershipEffect.SendRefusal effect) {
        frames.sendJoin(effect.target(), effect.join());
    }

    @Override
    public void sendMergeDetect(final MembershipEffect.SendMergeDetect effect) {
        frames.broadcastMergeDetect(effect.message());
    }

    @Override
    public void sendNodelist(final MembershipEffect.SendNodelist effect) {
        frames.sendNodelist(effect.target(), effect.cluster(), effect.edition(), effect.isQuestion());
    }

    @Override
    public void adoptNodelist(final MembershipEffect.AdoptNodelist effect) {
        adopter.tell(new LaterNodelist(effect.cluster(), effect.edition(), effect.nodes()));
    }

    @Override
    public void linkFaultFound(final MembershipEffect.LinkFaultFound effect) {
        log.linkFault(effect.fault());
    }

    @Override
    public void quarantined(final MembershipEffect.Quarantined effect) {
        log.quarantined(effect);
        probe.quarantined(effect.node(), effect.holdNs());
    }

    @Override
    public void ringHeldDown(final MembershipEffect.RingHeldDown effect) {
        log.ringHeldDown(effect);
    }

    @Override
    public void sendCommitToken(final MembershipEffect.SendCommitToken effect) {
        frames.sendCommitToken(effect.target(), effect.token());
    }

    @Override
    public void persistRingSeq(final MembershipEffect.PersistRingSeq effect) {
        store(effect.seq());
    }

    private void store(final long seq) {
        final ActorRef<Command> self = getContext().getSelf();
        MAIN.debug("Storing new sequence id for rings up to {}", Long.toHexString(seq));
        store.persist(seq, failure -> self.tell(new RingSeqPersisted(seq, failure)));
    }

    @Override
    public void suspend(final MembershipEffect.Suspend effect) {
        tracker.tell(new RingControl.Suspend());
    }

    @Override
    public void seal(final MembershipEffect.Seal effect) {
        holder.tell(new SealRing(effect.attempt()));
    }

    @Override
    public void recover(final MembershipEffect.Recover effect) {
        tracker.tell(new RingControl.Recover(effect.plan()));
    }

    @Override
    public void startToken(final MembershipEffect.StartToken effect) {
        TOTEM.debug("Sending initial ORF token");
        tracker.tell(new RingControl.StartToken(effect.ringId()));
    }

    @Override
    public void install(final MembershipEffect.Install effect) {
        tracker.tell(new RingControl.Install(effect.plan()));
    }

    @Override
    public void stateEntered(final MembershipEffect.StateEntered effect) {
        log.entered(effect);
        if (effect.state() == StateName.GATHER) {
            health.check().onStalled(time.nowNs());
            health.check().onMissingData(Deadlines.NONE, 0);
        }
    }
}
