/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumExplanation.Rule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VoteChange;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The votequorum service of one node. It maintains the vote counts of all members of its configuration, so that all
 * members reach the same quorum decision at the same position in the total order. During a configuration, vote counts
 * change only through delivered messages: the expiry of a window, a device timeout and an operator's request are first
 * sent to all members.
 *
 * <p>The decision is pending from GATHER until the next configuration is synchronised.
 *
 * <p>Times in ns. Not thread-safe; called only by the votequorum actor. Source: votequorum(5).
 */
public final class RingTally {

    private static final long NEVER = Long.MAX_VALUE;

    private final NodeId self;
    private VoteQuorumSettings settings;
    private final RosterAgreement rosters;
    private VoteTally own;
    private final QuorumDevice device = new QuorumDevice();
    /** Null before the first ring, and without a quorum provider. */
    private DeviceReports deviceReports;

    /** The votes of the device before a reload lowered them, until a ring has delivered that news; otherwise 0. */
    private int deviceVotesBeforeReload;

    /** Whether the last votes that were set by hand were set by a majority, which has given up no absent node. */
    private boolean wereVotesSetByMajority;

    private boolean isCounting;
    private NodeSet members = NodeSet.EMPTY;
    private RingId ringId;
    private boolean isSynchronised;
    private boolean isSuspended = true;
    private boolean isContributionDue;
    private int openWindow;
    private long windowDeadlineNs = NEVER;
    private long storagePatienceNs = NEVER;
    private int trackedVotes;
    private QuorumStatus status;
    private long droppedMessages;

    /**
     * Creates the service before the first configuration: no votes have been counted, and the decision is pending
     * unless there is no quorum provider.
     */
    public RingTally(final VoteQuorumSettings configured, final NodeMemory memory) {
        settings = memory.record().map(known -> configured.with(known.agreed())).orElse(configured);
        self = settings.self();
        rosters = new RosterAgreement(self, memory, configured.roster());
        own = VoteTally.starting(settings);
        trackedVotes = settings.trackedVotes();
        device.configure(settings.device());
        status = settings.hasProvider()
                ? statusOf(QuorumExplanation.uncounted(Rule.NOTHING_COUNTED)).pending()
                : statusOf(QuorumExplanation.uncounted(Rule.NO_PROVIDER));
    }

    /** GATHER was entered: which nodes are quorate is no longer known. */
    public void onSuspended(final Effects<QuorumEffect> out) {
        isSuspended = true;
        if (settings.hasProvider() && status.verdict().state() != QuorumVerdict.State.PENDING) {
            status = status.pending();
            out.add(new QuorumEffect.Publish(status));
        }
    }

    /**
     * A configuration begins. Contributes the state of this node to the synchronisation, after the quorum device has
     * polled if one is alive.
     */
    public void onConfiguration(
            final RegularConfiguration configuration, final long nowNs, final Effects<QuorumEffect> out) {
        ringId = configuration.ringId();
        members = configuration.members();
        isSynchronised = false;
        isSuspended = false;
        isContributionDue = true;
        own.beginSync(members);
        rosters.onNextRing(configuration.level(), trackedVotes);
        if (own.isWindowOpen() && own.window() != openWindow) {
            openWindow = own.window();
            windowDeadlineNs = nowNs + settings.windowNs();
        }
        deviceReports = settings.hasProvider() ? new DeviceReports(self, ringId.seq()) : null;
        device.beginSync(needsDevice(), nowNs);
        contributeWhenReady(out);
    }

    private boolean needsDevice() {
        final Roster roster = countedBy().roster();
        final long expected = Math.max(
                roster.votesOf(roster.nodes()) + device.votes(), own.nodeInfo().expectedVotes());
        return 2L * roster.votesOf(members) <= expected;
    }

    private void contributeWhenReady(final Effects<QuorumEffect> out) {
        if (!isContributionDue || device.isAwaited()) {
            return;
        }
        isContributionDue = false;
        final List<QuorumMessage> messages = new ArrayList<>();
        if (settings.hasProvider()) {
            messages.addAll(List.of(own.state(), nodeInfo(), own.deviceInfo()));
            messages.addAll(rosters.contribution());
            messages.addAll(deviceReports.contribution(device, deviceVotesBeforeReload));
        }
        out.add(new QuorumEffect.Contribute(ringId, QuorumCodec.encode(messages)));
    }

    private NodeInfo nodeInfo() {
        return own.nodeInfo().withDevice(device.flags());
    }

    /** The synchronisation is complete: the contributions of all members have arrived. */
    public void onSynchronised(final SortedMap<NodeId, byte[]> contributions, final Effects<QuorumEffect> out) {
        final TreeMap<NodeId, VoteTally> tallies = new TreeMap<>();
        final TreeMap<NodeId, List<QuorumMessage>> said = new TreeMap<>();
        final RosterReader reader = new RosterReader();
        contributions.forEach((member, contribution) -> {
            final List<QuorumMessage> messages = QuorumCodec.decodeAll(member, contribution, reader);
            said.put(member, messages);
            messages.stream()
                    .filter(TallyState.class::isInstance)
                    .forEach(state -> tallies.put(member, VoteTally.of((TallyState) state)));
        });
        isSynchronised = true;
        if (settings.hasProvider()) {
            tallies.put(self, own);
            rosters.synchronise(ringId.seq(), tallies, said, out);
            isCounting = true;
            followRoster();
            said.forEach(deviceReports::onContribution);
            reportDevice(out);
        }
        track(out);
        final QuorumStatus decided = decided();
        // The synchronisation of a ring that has already ended may still complete. Its members are no longer together.
        if (!isInDoubt(decided)) {
            status = isSuspended && settings.hasProvider() ? decided.pending() : decided;
            out.add(new QuorumEffect.Publish(status));
        }
        out.add(new QuorumEffect.Reach(ringId, decided.verdict()));
    }

    /**
     * Applies messages at their positions in the total order. The resulting decision is sent to the barrier unless the
     * configuration is not synchronised.
     */
    public void onMessages(final List<SaidMessage> messages, final Effects<QuorumEffect> out) {
        for (final SaidMessage said : messages) {
            final QuorumMessage message = QuorumCodec.decode(said.sender(), said.body());
            if (message == null || message instanceof TallyState || !isSynchronised || !settings.hasProvider()) {
                droppedMessages++;
                refuse(said.sender(), message, "the configuration changed before the request was ordered", out);
            } else if (message instanceof QuorumMessage.Reconfigure change) {
                onReconfigure(said.sender(), change, out);
            } else if (message instanceof QuorumMessage.DeviceReport report) {
                onDeviceReport(said.sender(), report, out);
            } else {
                rosters.onMessage(said.sender(), message, out);
            }
            // After each one, since members receive the same messages in different batches.
            publishChange(out);
        }
        if (isSynchronised) {
            reportDevice(out);
            out.add(new QuorumEffect.Reach(ringId, decided().verdict()));
        }
    }

    private void publishChange(final Effects<QuorumEffect> out) {
        if (isSynchronised) {
            followRoster();
            track(out);
            final QuorumStatus now = decided();
            if (!isSuspended && !isInDoubt(now) && !now.equals(status)) {
                status = now;
                out.add(new QuorumEffect.Publish(status));
            }
        }
    }

    /**
     * Validates a change again at its position in the total order, because two changes sent at the same time may
     * conflict.
     */
    private void onReconfigure(
            final NodeId sender, final QuorumMessage.Reconfigure change, final Effects<QuorumEffect> out) {
        final VoteTally judge = rosters.deciding().of(sender);
        final Optional<String> refusal =
                judge == null || change.ticket() == 0 ? Optional.empty() : refusalOf(judge, change);
        if (refusal.isPresent()) {
            refuse(sender, change, refusal.get(), out);
            return;
        }
        if (change.parameter() != QuorumMessage.Parameter.CANCEL_WAIT_FOR_ALL) {
            wereVotesSetByMajority = countedBy().roster().isMajority(members)
                    && (wereVotesSetByMajority || change.parameter() == QuorumMessage.Parameter.NODE_VOTES);
        }
        rosters.onMessage(sender, change, out);
        if (sender.equals(self) && change.ticket() != 0) {
            out.add(new QuorumEffect.Answer(
                    change.ticket(), new VoteChange.Made(decided().verdict())));
        }
    }

    private void refuse(
            final NodeId sender, final QuorumMessage message, final String rule, final Effects<QuorumEffect> out) {
        if (sender.equals(self) && message instanceof QuorumMessage.Reconfigure change && change.ticket() != 0) {
            out.add(new QuorumEffect.Answer(change.ticket(), new VoteChange.Refused(rule)));
        }
    }

    private Optional<String> refusalOf(final VoteTally judge, final QuorumMessage.Reconfigure change) {
        return switch (change.parameter()) {
            case EXPECTED_VOTES ->
                rosters.givesUpAbsentNodes(change)
                        ? Optional.empty()
                        : judge.refusalOfExpectedVotes(change.value())
                                .map(rule -> rule + rosters.adviceOnExpectedVotes());
            case NODE_VOTES -> judge.refusalOfVotes(change.node(), change.value());
            case CANCEL_WAIT_FOR_ALL -> Optional.empty();
        };
    }

    /**
     * Handles a change requested by an operator. The reply, with the same ticket, follows when the change has been
     * applied or rejected.
     *
     * @param node the node whose votes change; null for other parameters
     * @param ticket identifies the request; greater than 0
     */
    public void onRequest(
            final QuorumMessage.Parameter parameter,
            final NodeId node,
            final int value,
            final int ticket,
            final Effects<QuorumEffect> out) {
        if (!settings.hasProvider()) {
            out.add(new QuorumEffect.Answer(ticket, new VoteChange.Refused("quorum.provider is not set")));
            return;
        }
        if (isSuspended || !isSynchronised) {
            out.add(new QuorumEffect.Answer(ticket, new VoteChange.TryAgain("a configuration is being formed")));
            return;
        }
        final QuorumMessage.Reconfigure change = new QuorumMessage.Reconfigure(parameter, node, value, ticket);
        final Optional<String> refusal = refusalOf(rosters.deciding().of(self), change);
        if (refusal.isPresent()) {
            out.add(new QuorumEffect.Answer(ticket, new VoteChange.Refused(refusal.get())));
            return;
        }
        submit(change, out);
    }

    /** After a change of the roster, this node counts by the new one. */
    private void followRoster() {
        if (settings.hasProvider()) {
            own = rosters.own();
            if (rosters.isAgreed()) {
                settings = settings.with(rosters.agreed());
            }
        }
    }

    /**
     * Applies a configuration that was read again. The device and the window change at once; nodes, votes and options
     * when all members want the same ones.
     *
     * @return why the configuration was rejected; empty if it was applied
     */
    public Optional<String> onSettings(final VoteQuorumSettings changed, final Effects<QuorumEffect> out) {
        if (changed.hasProvider() != settings.hasProvider()) {
            return Optional.of("quorum.provider cannot be changed while the node runs");
        }
        final int deviceVotesBefore = device.votes();
        device.configure(changed.device());
        if (deviceReports != null && device.votes() < deviceVotesBefore) {
            deviceVotesBeforeReload = deviceVotesBefore;
        }
        settings = rosters.isAgreed() ? changed.with(rosters.agreed()) : changed;
        if (settings.hasProvider()) {
            rosters.want(changed.roster());
            submit(new QuorumMessage.RosterWanted(changed.roster()), out);
            reportDevice(out);
        }
        return Optional.empty();
    }

    /** Why the members could not change to this configuration now; empty if they could. Does not change any state. */
    public Optional<String> refusalOf(final VoteQuorumSettings changed) {
        if (changed.hasProvider() != settings.hasProvider()) {
            return Optional.of("quorum.provider cannot be changed while the node runs");
        }
        final NodeSet removed = members.minus(NodeSet.copyOf(changed.votes().keySet()));
        if (!removed.isEmpty()) {
            return Optional.of("nodes " + removed + " are members of the ring: stop them before you remove them");
        }
        if (!settings.hasProvider()) {
            return Optional.empty();
        }
        return isSuspended || !isSynchronised
                ? Optional.of("a configuration is being formed")
                : rosters.refusalOf(changed.roster());
    }

    /** The latest count, whether it was published or not; empty while the roster is not agreed, or changes. */
    public Optional<QuorumExplanation> settledCount() {
        return rosters.isSettled() ? Optional.of(rosters.explanation()) : Optional.empty();
    }

    /**
     * Whether this node counts by votes that were set by hand, and that running nodes may have forgotten in a restart.
     * Those nodes count by the roster, so a part that has quorum only by such votes may not be the only one.
     */
    public boolean hasForgettableVotes() {
        if (!wereVotesSetByMajority) {
            return false;
        }
        final Roster roster = countedBy().roster();
        return own.nodes().entrySet().stream()
                .anyMatch(node -> node.getValue().votes() != roster.votesOf(node.getKey()));
    }

    /** The nodes that a new cluster must meet before a ring of it is primary. */
    public NodeSet awaited() {
        return rosters.awaited();
    }

    /** Whether the members are about to agree on another roster. */
    public boolean isRosterChanging() {
        return rosters.isChanging();
    }

    /** A sentence with the command by which an operator says that the nodes absent from this count are gone. */
    public static String commandToGiveUp(final QuorumExplanation count) {
        return RosterNotices.force(count);
    }

    /** The settings with the roster by which this node counts. */
    public VoteQuorumSettings countedBy() {
        return rosters.isAgreed() ? settings.with(rosters.agreed()) : settings;
    }

    /** What this node knows of the roster is on its disk. */
    public void onStored(final RosterRecord record, final Effects<QuorumEffect> out) {
        if (isSynchronised) {
            rosters.onStored(record).forEach(awaited -> submit(awaited, out));
        }
    }

    /** Announces that this node leaves, if allow_downscale is set. Returns whether it was announced. */
    public boolean onLeave(final Effects<QuorumEffect> out) {
        if (!settings.hasProvider() || !own.modes().allowsDownscale() || isSuspended) {
            return false;
        }
        final NodeInfo info = nodeInfo();
        submit(new NodeInfo(self, info.votes(), info.expectedVotes(), info.flags() | NodeFlags.LEAVING), out);
        return true;
    }

    /**
     * Registers a quorum device on this node.
     *
     * @return why the device was rejected; empty if it was accepted
     */
    public Optional<DeviceRefusal> onDeviceRegistered(final String name, final Effects<QuorumEffect> out) {
        if (settings.device().isEmpty()) {
            return Optional.of(DeviceRefusal.NOT_CONFIGURED);
        }
        return received(device.register(name), out);
    }

    /** Unregisters the device. Returns why this was rejected; empty if it was accepted. */
    public Optional<DeviceRefusal> onDeviceUnregistered(final String name, final Effects<QuorumEffect> out) {
        final Optional<DeviceRefusal> wrong = received(device.unregister(name), out);
        contributeWhenReady(out);
        return wrong;
    }

    /**
     * Handles a poll of the device, which states whether it casts its votes on {@code ring}.
     *
     * @return why the poll was rejected; empty if it was accepted
     */
    public Optional<DeviceRefusal> onDevicePolled(
            final String name,
            final boolean isCast,
            final RingId ring,
            final long nowNs,
            final Effects<QuorumEffect> out) {
        if (!ring.equals(ringId)) {
            return Optional.of(DeviceRefusal.WRONG_RING);
        }
        final Optional<DeviceRefusal> wrong = received(device.poll(name, isCast, nowNs), out);
        contributeWhenReady(out);
        return wrong;
    }

    /**
     * Sets whether the node for which the device votes may remain quorate without a majority. Returns why this was
     * rejected; empty if it was accepted.
     */
    public Optional<DeviceRefusal> onDeviceMasterWins(
            final String name, final boolean isAllowed, final Effects<QuorumEffect> out) {
        return received(device.masterWins(name, isAllowed), out);
    }

    private Optional<DeviceRefusal> received(final Optional<DeviceRefusal> wrong, final Effects<QuorumEffect> out) {
        reportDevice(out);
        return wrong;
    }

    private void onDeviceReport(
            final NodeId sender, final QuorumMessage.DeviceReport report, final Effects<QuorumEffect> out) {
        if (deviceReports.onDelivered(sender, report)) {
            if (sender.equals(self) && report.votes() == device.votes()) {
                deviceVotesBeforeReload = 0;
            }
            rosters.onMessage(
                    sender, new QuorumMessage.DeviceReport(report.ringSeq(), report.flags(), dueDeviceVotes()), out);
        } else {
            droppedMessages++;
        }
    }

    private int dueDeviceVotes() {
        final int counted = rosters.deciding().deviceVotes();
        final int due = deviceReports.votes(counted, rosters.areAllPresentOrGivenUp(members));
        // The ring may need them to agree on the roster without them.
        return rosters.isChanging() ? Math.max(due, counted) : due;
    }

    private boolean isInDoubt(final QuorumStatus decided) {
        return deviceReports != null && deviceReports.isInDoubt(decided.explanation());
    }

    private void reportDevice(final Effects<QuorumEffect> out) {
        if (isSynchronised && deviceReports != null) {
            deviceReports.next(device, own.deviceVotes() != dueDeviceVotes()).ifPresent(report -> submit(report, out));
        }
    }

    /** Renames the device. Returns why this was rejected; empty if it was accepted. */
    public Optional<DeviceRefusal> onDeviceRenamed(
            final String name, final String newName, final Effects<QuorumEffect> out) {
        final Optional<DeviceRefusal> wrong = device.rename(name, newName);
        if (wrong.isEmpty() && status.verdict().state() != QuorumVerdict.State.PENDING) {
            status = decided();
            out.add(new QuorumEffect.Publish(status));
        }
        return wrong;
    }

    /** Whether all calls of the device have taken effect, so that a vote that it withdrew may go to another part. */
    public boolean isDeviceInForce() {
        return isSuspended || !isSynchronised || deviceReports == null || deviceReports.isInForce(device);
    }

    /** Time in ns at which to call {@link #onTime} next; {@code Long.MAX_VALUE} for never. */
    public long deadlineNs() {
        return Math.min(Math.min(windowDeadlineNs, device.deadlineNs()), pledgesDeadlineNs());
    }

    private long pledgesDeadlineNs() {
        return storagePatienceNs == NEVER || isSuspended
                ? NEVER
                : rosters.pledges().deadlineNs();
    }

    /** Sets how long members may take to store a change of the roster; until then, there is no limit. */
    public void limitStorage(final long patienceNs) {
        storagePatienceNs = patienceNs;
    }

    /** Handles the deadlines that are due at {@code nowNs}. */
    public void onTime(final long nowNs, final Effects<QuorumEffect> out) {
        if (nowNs >= windowDeadlineNs) {
            windowDeadlineNs = NEVER;
            submit(new QuorumMessage.WindowExpired(openWindow), out);
        }
        if (nowNs >= pledgesDeadlineNs()) {
            rosters.pledges().onTime(nowNs, storagePatienceNs).ifPresent(overdue -> submit(overdue, out));
            publishChange(out);
        }
        if (device.expire(nowNs)) {
            reportDevice(out);
            contributeWhenReady(out);
        }
        if (device.endBriefWait(nowNs)) {
            contributeWhenReady(out);
        }
    }

    /**
     * The quorum decision of each part if the configuration split into {@code parts}. Does not change any state.
     *
     * @return empty if no configuration is synchronised or there is no quorum provider
     */
    public List<PartitionForecast> whatIf(final List<NodeSet> parts) {
        if (!isCounting || !isSynchronised) {
            return List.of();
        }
        return parts.stream().map(part -> rosters.whatIf(part, settings)).toList();
    }

    private void submit(final QuorumMessage message, final Effects<QuorumEffect> out) {
        out.add(new QuorumEffect.Submit(QuorumCodec.encode(message)));
    }

    private void track(final Effects<QuorumEffect> out) {
        if (own.modes().isTrackingExpectedVotes() && own.trackedVotes() != trackedVotes && !rosters.isGuest()) {
            trackedVotes = own.trackedVotes();
            out.add(new QuorumEffect.Track(trackedVotes));
        }
    }

    private QuorumStatus decided() {
        return settings.hasProvider()
                ? statusOf(rosters.explanation())
                : statusOf(QuorumExplanation.uncounted(Rule.NO_PROVIDER));
    }

    private QuorumStatus statusOf(final QuorumExplanation explanation) {
        final List<QuorumStatus.Node> nodes = new ArrayList<>();
        final EnumSet<QuorumStatus.Mode> modes = EnumSet.noneOf(QuorumStatus.Mode.class);
        if (settings.hasProvider()) {
            final VoteTally own = isCounting ? rosters.deciding().of(self) : this.own;
            own.nodes()
                    .forEach((node, entry) -> nodes.add(QuorumStatus.Node.of(
                            node, entry.state(), entry.votes(), entry.expectedVotes(), entry.flags())));
            final TallyModes on = own.modes();
            addIf(on.isTwoNode(), QuorumStatus.Mode.TWO_NODE, modes);
            addIf(on.isWaitForAll(), QuorumStatus.Mode.WAIT_FOR_ALL, modes);
            addIf(on.isLastManStanding(), QuorumStatus.Mode.LAST_MAN_STANDING, modes);
            addIf(on.tieBreaker().isOn(), QuorumStatus.Mode.AUTO_TIE_BREAKER, modes);
            addIf(on.allowsDownscale(), QuorumStatus.Mode.ALLOW_DOWNSCALE, modes);
            addIf(on.isTrackingExpectedVotes(), QuorumStatus.Mode.EXPECTED_VOTES_TRACKING, modes);
            addIf(settings.device().isPresent(), QuorumStatus.Mode.QUORUM_DEVICE, modes);
        }
        return new QuorumStatus(
                explanation.verdict(),
                ringId,
                members,
                explanation,
                nodes,
                modes,
                settings.hasProvider() ? rosters.published() : AgreedRoster.NONE,
                notices(),
                new QuorumStatus.Device(device.name(), own.deviceVotes()),
                rosters.pledges().sickNodes());
    }

    private List<String> notices() {
        final List<String> notices = new ArrayList<>(rosters.notices());
        if (hasForgettableVotes()) {
            notices.add(RosterNotices.VOTES_BY_HAND);
        }
        return notices;
    }

    private static void addIf(
            final boolean isOn, final QuorumStatus.Mode mode, final EnumSet<QuorumStatus.Mode> modes) {
        if (isOn) {
            modes.add(mode);
        }
    }

    /** The status as last published. */
    public QuorumStatus status() {
        return status;
    }

    /** Number of messages that were invalid or arrived while no votes are counted. */
    public long droppedMessages() {
        return droppedMessages;
    }
}
