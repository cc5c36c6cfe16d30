/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import io.totemic.protocol.group.SendResult;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Replicas whose state is a text to which commands are appended. The test determines the order of delivery. */
final class HandMadeGroup {

    static final int NODES = 3;
    private static final String NAME = "replicas";

    /** One replica with its state and its answers. */
    static final class Member implements ReplicaEffect.Handler, StateEffect.StateHandler {
        final GroupMember self;
        final Replica core;
        final Effects<ReplicaEffect> effects = new Effects<>();
        final List<String> answers = new ArrayList<>();
        final ArrayDeque<ReplicaMessage> sent = new ArrayDeque<>();
        String state = "";
        SendResult nextResult = SendResult.Accepted.INSTANCE;
        private final ArrayDeque<SendResult> results = new ArrayDeque<>();
        private long ringSeq;
        private NodeSet transitionalSet = NodeSet.EMPTY;
        final List<Shortage> lives = new ArrayList<>();
        final List<Renumbering> renumberings = new ArrayList<>();
        long storedLife;
        long storedRingSeq;
        boolean hasDeparted;
        private long reportedLife;

        /** What the member has received to catch up. */
        final List<String> received = new ArrayList<>();

        /** While this is set, no chunk is encoded and no snapshot decoded. */
        boolean isSlow;

        boolean failsToReplay;

        private final ArrayDeque<Runnable> work = new ArrayDeque<>();
        private final int chunkBytes;
        private ByteSource taken;
        private Round takenFor;
        private String checkpoint;
        private long change;

        /** The content of each transfer that this member offers. */
        final Map<Transfer, byte[]> offers = new LinkedHashMap<>();

        /** How many bytes it has of each transfer that it fetches. */
        final Map<Transfer, Integer> fetching = new LinkedHashMap<>();

        /** So many more bytes reach this member. */
        int allowedBytes = Integer.MAX_VALUE;

        int fetchedBytes;

        private Member(
                final int node,
                final int number,
                final ReplicaSettings settings,
                final long storedLife,
                final long storedRingSeq) {
            self = new GroupMember(NodeId.of(node), number);
            chunkBytes = settings.chunkBytes();
            core = new Replica(
                    self,
                    settings,
                    new Replica.Past(storedLife, storedRingSeq, ClusterId.NONE, null, new LogTail(chunkBytes)));
        }

        long execute(final String command) {
            final long request = core.nextRequest();
            core.onExecute(request, command.getBytes(StandardCharsets.UTF_8), effects);
            settle();
            return request;
        }

        long read() {
            final long request = core.nextRequest();
            core.onReadOrdered(request, effects);
            settle();
            return request;
        }

        void depart() {
            core.onDepart(effects);
            settle();
        }

        boolean begin() {
            final boolean isNeeded = core.onBegin(effects);
            settle();
            return isNeeded;
        }

        void capacity() {
            core.onFlowControl(effects);
            settle();
        }

        /** Applies effects and answers multicasts until there are none left. */
        void settle() {
            do {
                effects.drainTo(effect -> effect.applyTo(this));
                if (hasWork()) {
                    work.removeFirst().run();
                } else if (!results.isEmpty()) {
                    core.onSendResult(results.pollFirst(), effects);
                } else if (reportedLife != 0) {
                    final long stored = reportedLife;
                    reportedLife = 0;
                    core.onLifeStored(stored, effects);
                } else if (change != 0) {
                    final long over = change;
                    change = 0;
                    core.onChangeOver(over, effects);
                }
            } while (!effects.isEmpty() || !results.isEmpty() || change != 0 || reportedLife != 0 || hasWork());
        }

        private boolean hasWork() {
            return !isSlow && !work.isEmpty();
        }

        @Override
        public void onState(final StateEffect effect) {
            effect.applyTo((StateEffect.StateHandler) this);
        }

        @Override
        public void multicast(final ReplicaEffect.Multicast effect) {
            results.addLast(nextResult);
            if (nextResult.isAccepted()) {
                sent.addLast(effect.message());
            }
        }

        @Override
        public void apply(final StateEffect.Apply effect) {
            append(effect.entry());
            if (effect.ownRequest() != 0) {
                answers.add(effect.ownRequest() + (effect.isCertain() ? " done " + state : " unknown"));
            }
        }

        @Override
        public void retain(final StateEffect.Retain effect) {
            append(effect.entry());
        }

        @Override
        public void renumber(final StateEffect.Renumber effect) {
            renumberings.add(effect.renumbering());
        }

        private void append(final LogEntry entry) {
            state += entry instanceof LogEntry.Agreed agreed
                    ? agreed.stayed().stream()
                            .map(member -> member.node().toString())
                            .collect(Collectors.joining("", "[", "]"))
                    : new String(((LogEntry.Executed) entry).command(), StandardCharsets.UTF_8);
        }

        @Override
        public void confirm(final StateEffect.Confirm effect) {
            throw new AssertionError("a state in memory waits for no disks");
        }

        @Override
        public void abandon(final StateEffect.Abandon effect) {
            throw new AssertionError("a state in memory waits for no disks");
        }

        @Override
        public void read(final StateEffect.Read effect) {
            answers.add(effect.ownRequest() + " read " + state);
        }

        @Override
        public void refuse(final ReplicaEffect.Refuse effect) {
            answers.add(effect.ownRequest() + " " + effect.refusal());
        }

        @Override
        public void takeSnapshot(final StateEffect.TakeSnapshot effect) {
            taken = ByteSource.of(state.getBytes(StandardCharsets.UTF_8));
            takenFor = effect.round();
            encodeChunk(new StateEffect.EncodeChunk());
        }

        @Override
        public void encodeChunk(final StateEffect.EncodeChunk effect) {
            final Round round = takenFor;
            final byte[] bytes = taken.take(Math.min(chunkBytes, taken.remainingBytes()));
            final int remainingBytes = taken.remainingBytes();
            work.add(() -> core.onChunkEncoded(round, bytes, remainingBytes, effects));
        }

        @Override
        public void transfer(final TransferStep effect) {
            switch (effect) {
                case TransferStep.OfferSnapshot(Transfer transfer) ->
                    offer(transfer, Transfer.SNAPSHOT, state.getBytes(StandardCharsets.UTF_8));
                case TransferStep.OfferEntries(Transfer transfer, byte[] entries) ->
                    offer(transfer, Transfer.ENTRIES, entries);
                case TransferStep.Withdraw(GroupMember receiver) ->
                    offers.keySet().removeIf(transfer -> transfer.receiver().equals(receiver));
                case TransferStep.Start(Transfer transfer) -> fetching.put(transfer, 0);
                case TransferStep.Cancel(Transfer transfer) -> fetching.remove(transfer);
            }
        }

        private void offer(final Transfer transfer, final byte kind, final byte[] content) {
            offers.put(
                    transfer,
                    ByteBuffer.allocate(1 + content.length)
                            .put(kind)
                            .put(content)
                            .array());
        }

        /** Fetches a chunk, and returns whether there was one. A slow source has only the first byte of a snapshot. */
        private boolean fetch(final Transfer transfer, final Member source) {
            final byte[] content = source.offers.get(transfer);
            if (content == null || !fetching.containsKey(transfer)) {
                return false;
            }
            final int from = fetching.get(transfer);
            final int ready = source.isSlow && content[0] == Transfer.SNAPSHOT ? 1 : content.length;
            final int length = Math.min(Math.min(chunkBytes, allowedBytes), ready - from);
            if (length <= 0) {
                return false;
            }
            allowedBytes -= length;
            fetchedBytes += length;
            fetching.compute(transfer, (_, _) -> from + length == content.length ? null : from + length);
            core.onTransferred(transfer, Arrays.copyOfRange(content, from, from + length), content.length, effects);
            settle();
            return true;
        }

        @Override
        public void dropSnapshot(final StateEffect.DropSnapshot effect) {
            taken = null;
        }

        @Override
        public void keepCheckpoint(final StateEffect.KeepCheckpoint effect) {
            checkpoint = state;
        }

        @Override
        public void replay(final StateEffect.Replay effect) {
            if (failsToReplay) {
                work.add(() -> received.add(core.onReplayFailed(effects) ? "failure" : "fatal failure"));
                return;
            }
            received.add(effect.entries().size() + (effect.isFromCheckpoint() ? " after a step back" : " entries"));
            state = effect.isFromCheckpoint() ? checkpoint : state;
            effect.entries().forEach(this::append);
            work.add(() -> core.onReplayed(effects));
        }

        @Override
        public void installSnapshot(final StateEffect.InstallSnapshot effect) {
            state = new String(effect.snapshot().takeRest(), StandardCharsets.UTF_8);
            effect.entries().forEach(this::append);
            received.add(
                    effect.entries().isEmpty()
                            ? "snapshot"
                            : "snapshot and " + effect.entries().size());
            work.add(() -> core.onInstalled(effects));
        }

        @Override
        public void forget(final StateEffect.Forget effect) {
            state = "";
        }

        @Override
        public void beginLife(final ReplicaEffect.BeginLife effect) {
            lives.add(effect.shortage());
        }

        @Override
        public void storeLife(final ReplicaEffect.StoreLife effect) {
            storedLife = effect.life();
            storedRingSeq = effect.ringSeq();
            reportedLife = effect.life();
        }

        @Override
        public void relabel(final StateEffect.Relabel effect) {}

        @Override
        public void keepFile(final StateEffect.KeepFile effect) {
            throw new AssertionError("a state in memory has no file");
        }

        @Override
        public void disown(final ReplicaEffect.Disown effect) {
            answers.add("disowned " + effect.misfit());
        }

        @Override
        public void erase(final ReplicaEffect.Erase effect) {
            throw new AssertionError("nobody has asked for " + effect);
        }

        @Override
        public void awaitEarlierLeases(final ReplicaEffect.AwaitEarlierLeases effect) {
            throw new AssertionError("no setting asks for " + effect);
        }

        @Override
        public void depart(final ReplicaEffect.Depart effect) {
            hasDeparted = true;
        }

        @Override
        public void standingChanged(final ReplicaEffect.StandingChanged effect) {}

        @Override
        public void ask(final ReplicaEffect.Ask effect) {
            answers.add("asked for " + effect.need());
        }

        @Override
        public void awaitMoreChanges(final ReplicaEffect.AwaitMoreChanges effect) {
            change = effect.number();
        }
    }

    private final ReplicaSettings settings;
    private final TreeMap<Integer, Member> members = new TreeMap<>();
    private long ringSeq = 4;
    private int delivered;

    /** Without a provider, every node is quorate. */
    boolean hasProvider = true;

    Level level = Level.CURRENT;

    HandMadeGroup(final ReplicaSettings settings) {
        this.settings = settings;
        for (int i = 1; i <= NODES; i++) {
            restart(i);
        }
    }

    Member on(final int node) {
        return members.get(node);
    }

    /** Replaces the replica of this node by one that knows only what is on disk. */
    void restart(final int node) {
        final Member before = members.get(node);
        members.put(
                node,
                new Member(
                        node,
                        1,
                        settings,
                        before == null ? 0 : before.storedLife,
                        before == null ? 0 : before.storedRingSeq));
    }

    /** These nodes form a new ring. */
    void ring(final int... nodes) {
        ringSeq += 4;
        final TreeMap<Integer, NodeSet> transitionalSet = new TreeMap<>();
        for (final int node : nodes) {
            transitionalSet.put(
                    node,
                    NodeSet.copyOf(Arrays.stream(nodes)
                            .filter(other ->
                                    other == node || (on(node).ringSeq != 0 && on(other).ringSeq == on(node).ringSeq))
                            .mapToObj(NodeId::of)
                            .toList()));
        }
        for (final int node : nodes) {
            on(node).ringSeq = ringSeq;
            on(node).transitionalSet = transitionalSet.get(node);
            tell(node, GroupConfiguration.Kind.REGULAR, new TreeMap<>(), new TreeMap<>(), nodes);
        }
    }

    /** One member has left, and these remain. The ring is unchanged. */
    void left(final int gone, final int... stayed) {
        final TreeMap<GroupMember, ChangeReason> left = new TreeMap<>();
        left.put(on(gone).self, ChangeReason.LEAVE);
        for (final int node : stayed) {
            tell(node, GroupConfiguration.Kind.REGULAR, new TreeMap<>(), left, stayed);
        }
    }

    /** One member has joined. The ring is unchanged. */
    void joined(final int come, final int... all) {
        final TreeMap<GroupMember, ChangeReason> joined = new TreeMap<>();
        joined.put(on(come).self, ChangeReason.JOIN);
        for (final int node : all) {
            tell(node, GroupConfiguration.Kind.REGULAR, joined, new TreeMap<>(), all);
        }
    }

    /** The ring has ended, and these nodes continue together. */
    void transitional(final int... nodes) {
        for (final int node : nodes) {
            tell(node, GroupConfiguration.Kind.TRANSITIONAL, new TreeMap<>(), new TreeMap<>(), nodes);
        }
    }

    private void tell(
            final int node,
            final GroupConfiguration.Kind kind,
            final TreeMap<GroupMember, ChangeReason> joined,
            final TreeMap<GroupMember, ChangeReason> left,
            final int... nodes) {
        final boolean isQuorate = nodes.length > NODES / 2;
        final NodeSet ring =
                NodeSet.copyOf(Arrays.stream(nodes).mapToObj(NodeId::of).toList());
        final QuorumVerdict verdict = !hasProvider
                ? new QuorumVerdict(QuorumVerdict.State.QUORATE, 0, 0, 0)
                : new QuorumVerdict(
                        isQuorate ? QuorumVerdict.State.QUORATE : QuorumVerdict.State.NOT_QUORATE,
                        NODES,
                        nodes.length,
                        2);
        final Member member = on(node);
        if (verdict.isQuorate() && kind == GroupConfiguration.Kind.REGULAR) {
            final TreeMap<NodeId, Integer> votes = new TreeMap<>();
            members.keySet().forEach(id -> votes.put(NodeId.of(id), 1));
            member.core.onRoster(
                    new RingId(ring.lowest(), ringSeq),
                    hasProvider ? new AgreedRoster(new ClusterId(7), true, 1, votes, NODES) : AgreedRoster.NONE,
                    member.effects);
        }
        member.core.onConfiguration(
                new MemberEvent.ConfigurationChanged(
                        NAME,
                        new GroupConfiguration(
                                kind,
                                new RingId(ring.asList().get(0), ringSeq),
                                ring,
                                member.transitionalSet,
                                verdict,
                                level),
                        Arrays.stream(nodes).mapToObj(id -> on(id).self).toList(),
                        joined,
                        left),
                member.effects);
        member.settle();
    }

    /** Delivers the oldest message of {@code sender} to these nodes, and returns it. */
    ReplicaMessage deliver(final int sender, final int... receivers) {
        final ReplicaMessage message = on(sender).sent.removeFirst();
        delivered++;
        for (final int receiver : receivers) {
            final Member member = on(receiver);
            member.core.onDelivered(
                    new MemberEvent.Delivered(
                            NAME,
                            on(sender).self,
                            new Position(new RingId(NodeId.of(1), ringSeq), delivered, 0),
                            message.encode()),
                    member.effects);
            member.settle();
        }
        return message;
    }

    /** The transitional configuration of this node skips a frame. */
    void gap(final int node) {
        final Member member = on(node);
        member.core.onDelivered(
                new MemberEvent.Delivered(
                        NAME,
                        member.self,
                        new Position(new RingId(NodeId.of(1), ringSeq), ++delivered, 0),
                        new byte[0]),
                member.effects);
        member.settle();
    }

    /** Delivers all messages of these nodes, and those that result from them, to all of them. */
    void deliverAll(final int... nodes) {
        boolean isDelivered = true;
        while (isDelivered) {
            isDelivered = false;
            for (final int node : nodes) {
                if (!on(node).sent.isEmpty()) {
                    deliver(node, nodes);
                    isDelivered = true;
                }
            }
            isDelivered = isDelivered || fetch(nodes);
        }
    }

    /** Each of these nodes gets a chunk of each transfer from one of them. Returns whether any did. */
    boolean fetch(final int... nodes) {
        boolean isFetched = false;
        for (final int node : nodes) {
            for (final Transfer transfer : List.copyOf(on(node).fetching.keySet())) {
                final int source = transfer.source().node().value();
                isFetched |=
                        Arrays.stream(nodes).anyMatch(each -> each == source) && on(node).fetch(transfer, on(source));
            }
        }
        return isFetched;
    }
}
