/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.config.NextStart;
import io.totemic.config.NodeConfig;
import io.totemic.journal.JournalPage;
import io.totemic.journal.RingMeter;
import io.totemic.journal.RingMeter.Counter;
import io.totemic.journal.ServedCertificate;
import io.totemic.memory.ClientBudget;
import io.totemic.protocol.StateName;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.message.OrfToken;
import io.totemic.totem.link.LinkStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The metrics of one node, with names as Prometheus' conventions have them. docs/reference/metrics.md lists them. */
public final class NodeMetrics {

    private static final double NS_PER_S = TimeUnit.SECONDS.toNanos(1);
    private static final double MS_PER_S = TimeUnit.SECONDS.toMillis(1);

    private final MetricFamilies families;
    private final MetricSources sources;

    private NodeMetrics(final MetricSources sources, final BinaryOperator<String> shown) {
        families = new MetricFamilies(shown);
        this.sources = sources;
    }

    /** The metrics now. {@code shown} gets the name and the value of a label, and returns the value to show. */
    public static List<MetricSnapshot> of(final MetricSources sources, final BinaryOperator<String> shown) {
        final NodeMetrics metrics = new NodeMetrics(sources, shown);
        metrics.ring();
        metrics.messages();
        metrics.quorum();
        metrics.disturbances();
        metrics.links();
        metrics.groups();
        StateMetrics.addTo(metrics.families, sources.budget(), sources.states());
        StateMetrics.addCountsTo(metrics.families, sources.counts());
        metrics.clients();
        ClientMetrics.addTo(metrics.families, sources.clients());
        ServiceMetrics.addTo(metrics.families, sources.host().service());
        metrics.nextStart();
        metrics.certificate();
        metrics.disk();
        return metrics.families.all();
    }

    private void ring() {
        final ClusterView view = sources.view();
        final NodeConfig self = view.self();
        families.info(
                "node",
                "The node that these metrics belong to.",
                Labels.of("cluster", sources.cluster(), "node", self.nodeId().toString(), "name", self.name()));
        final TreeMap<String, Integer> states = new TreeMap<>();
        for (final StateName state : StateName.values()) {
            states.put(
                    state.name().toLowerCase(Locale.ROOT),
                    isOne(view.membership().state() == state));
        }
        families.gauge("ring_state", "1 for the state that the node is in, 0 for the other states.", "state", states);
        final TreeMap<String, Integer> members = new TreeMap<>();
        view.configured().forEach(node -> members.put(node.nodeId().toString(), 0));
        view.membership().members().forEach(member -> members.put(member.toString(), 1));
        families.gauge(
                "node_member",
                "1 for each node on the ring, 0 for each configured node that is absent.",
                "node",
                members);
        families.gauge(
                "node_sick",
                "1 for each node that runs but holds up the others.",
                sources.sickNodes().stream()
                        .collect(Collectors.toMap(
                                sick -> Labels.of(
                                        "node",
                                        sick.node().toString(),
                                        "symptom",
                                        sick.symptom().label()),
                                sick -> 1.0)));
        final RingMeter meter = sources.meter();
        families.counter("ring_changes", "New rings, by what ended the previous ring.", "cause", meter.ringsByCause());
        families.histogram(
                "ring_rotation_seconds",
                "Time between two visits of the token to this node.",
                meter.rotations().snapshot());
        families.gauge(
                "ring_backlog_messages",
                "Messages waiting to be sent on all members, at the last visit of the token.",
                meter.token().map(OrfToken::backlogMessages).orElse(0));
        families.gauge(
                "ring_sequencer",
                "The id of the node that is the sequencer, or 0 if there is none.",
                meter.token()
                        .map(token -> Integer.toUnsignedLong(token.reservation().sequencer()))
                        .orElse(0L));
        families.gauge(
                "link_faults",
                "Faulty links that keep nodes off the ring.",
                view.membership().linkFaults().size());
        families.gauge(
                "lost_names",
                "Names of this node and of the nodes that it hears which no longer resolve.",
                sources.host().links().lostNames().size());
    }

    private void messages() {
        final RingMeter meter = sources.meter();
        families.counter("sent_messages", "Messages that this node has sent.", meter.get(Counter.SENT_MESSAGES));
        families.counter(
                "sent_bytes", "Bytes of the sent messages, including their headers.", meter.get(Counter.SENT_BYTES));
        families.counter(
                "delivered_messages",
                "Messages from all nodes that this node has delivered.",
                meter.get(Counter.DELIVERED_MESSAGES));
        families.counter(
                "delivered_bytes",
                "Bytes of the delivered messages, including their headers.",
                meter.get(Counter.DELIVERED_BYTES));
        families.histogram(
                "message_safe_seconds",
                "Time from sending a message until this node knows that all members have it, for a sample of messages.",
                meter.spreads().snapshot());
        final TrackerStatus tracker = sources.view().tracker();
        families.counter("received_frames", "Data frames received from the network.", tracker.receivedFrames());
        families.counter(
                "duplicate_frames", "Received data frames that this node already had.", tracker.duplicateFrames());
        families.counter(
                "requested_frames", "Data frames that this node missed and requested.", tracker.requestedFrames());
        families.counter(
                "retransmitted_frames",
                "Data frames that this node sent again for other nodes.",
                tracker.retransmittedFrames());
        final TreeMap<String, Long> slow = new TreeMap<>();
        tracker.timesSlow().forEach((node, times) -> slow.put(node.toString(), times));
        families.counter("slow_receptions", "Times that the ring had to wait for a node.", "node", slow);
        final TreeMap<String, Long> drops = new TreeMap<>();
        sources.view()
                .drops()
                .forEach((fault, count) ->
                        drops.put(fault.name().toLowerCase(Locale.ROOT).replace('_', '-'), count));
        families.counter("dropped_frames", "Frames from the network that this node refused.", "kind", drops);
        families.counter(
                "forged_frames", "Frames in the name of a node that cannot have sent them.", tracker.forgedFrames());
    }

    private void quorum() {
        final var verdict = sources.view().verdict();
        families.gauge("quorate", "1 with quorum, 0 without quorum or while a ring forms.", isOne(verdict.isQuorate()));
        families.gauge("votes", "Votes that are present.", verdict.totalVotes());
        families.gauge(
                "expected_votes",
                "Votes that are expected, normally those of all configured nodes.",
                verdict.expectedVotes());
        families.gauge("quorum_votes", "Votes that are needed for quorum.", verdict.quorum());
        families.gauge(
                "quorum_lease_seconds",
                "Time until this node's lease expires, unless it is renewed.",
                sources.lease().toMillis() / MS_PER_S);
    }

    private void links() {
        families.gauge(
                "link_up",
                "0 if the link to the peer is down, otherwise 1.",
                byLink(link -> link.isConnected() ? 1 : 0));
        families.gauge("link_used", "1 if frames to the peer take this link.", byLink(link -> link.isUsed() ? 1 : 0));
        families.gauge(
                "link_latency_seconds",
                "Mean round-trip time to the peer.",
                byLink(link -> link.latency().meanNs() / NS_PER_S));
        families.gauge("link_mtu_bytes", "Longest UDP payload that reaches the peer.", byLink(LinkStatus::mtuBytes));
        families.counter("link_downs", "Times that the link to the peer has gone down.", byLink(LinkStatus::downCount));
        families.counter("link_sent_bytes", "Bytes sent to the peer.", byLink(link ->
                (double) link.total().sentBytes()));
        families.counter("link_received_bytes", "Bytes received from the peer.", byLink(link ->
                (double) link.total().receivedBytes()));
    }

    private Map<Labels, Double> byLink(final ToDoubleFunction<LinkStatus> figure) {
        return sources.host().links().links().stream()
                .collect(Collectors.toMap(
                        link -> Labels.of(
                                "link",
                                Integer.toString(link.link()),
                                "node",
                                link.peer().toString()),
                        figure::applyAsDouble));
    }

    private void disturbances() {
        families.gauge(
                "last_will",
                "1 if the other nodes will be told when this process ends, otherwise 0.",
                isOne(sources.host().isWillKept()));
        final JournalPage journal = sources.journal();
        families.counter(
                "pauses",
                "Times that this node should have run but did not.",
                journal.pauses().count());
        final long pausedNs = sources.meter().get(Counter.PAUSED_NS);
        final long forGcNs = sources.meter().get(Counter.PAUSED_FOR_GC_NS);
        families.counter(
                "paused_seconds",
                "Total length of this node's pauses.",
                "cause",
                new TreeMap<>(Map.of("gc", forGcNs / NS_PER_S, "other", (pausedNs - forGcNs) / NS_PER_S)));
        families.counter(
                "late_tokens",
                "Tokens that arrived shortly before the token timeout.",
                journal.lateTokens().count());
    }

    private void groups() {
        final CpgCounters counters = sources.groupCounters();
        families.gauge(
                "groups", "Process groups that have members.", sources.groups().size());
        families.gauge(
                "group_members",
                "Members of all groups on all nodes.",
                sources.groups().values().stream().mapToInt(List::size).sum());
        families.gauge("local_group_members", "Members of all groups on this node.", counters.localMembers());
        families.gauge(
                "slow_members_backlog_bytes",
                "Size of the events that wait for slow group members on this node.",
                counters.backlogBytes());
        families.counter(
                "slow_members_throttles",
                "Times that the ring was throttled for slow group members.",
                counters.throttlings());
        families.counter("evicted_members", "Group members that were evicted because they hung.", counters.evicted());
        final TreeMap<String, Integer> serving = new TreeMap<>();
        for (final Replicas.Status replica : sources.replicas()) {
            serving.merge(replica.group(), isOne(replica.isServing()), Math::min);
        }
        families.gauge(
                "replica_serving", "1 if this node's replica of a state serves calls, otherwise 0.", "group", serving);
    }

    private void clients() {
        final ClientBudget.Usage usage = sources.host().clients().usage();
        families.gauge(
                "client_budget_used_bytes",
                "Memory that this node holds for C programs and HTTP clients.",
                usage.usedBytes());
        families.gauge("client_budget_limit_bytes", "Memory that this node may hold for clients.", usage.limitBytes());
        families.counter(
                "client_budget_refusals",
                "Requests refused or delayed, and clients disconnected, because the budget was full.",
                usage.refusals());
    }

    private void nextStart() {
        final Optional<NextStart.Outcome> found = sources.host().nextStart().map(NextStart::outcome);
        final TreeMap<String, Integer> outcomes = new TreeMap<>();
        for (final NextStart.Outcome outcome : NextStart.Outcome.values()) {
            outcomes.put(outcome.label(), isOne(found.equals(Optional.of(outcome))));
        }
        families.gauge(
                "next_start_problem",
                "1 if a restart with the files on disk would have this outcome, otherwise 0.",
                "outcome",
                outcomes);
    }

    private void certificate() {
        final Optional<ServedCertificate> served = sources.host().certificate();
        families.gauge(
                "certificate_expiry_timestamp_seconds",
                "When the first certificate in the chain for HTTPS expires; absent without HTTPS.",
                served.map(each -> Map.of(Labels.EMPTY, (double) each.expiry().getEpochSecond()))
                        .orElse(Map.of()));
        families.gauge(
                "certificate_expiring",
                "1 if that certificate has less than 30 days and less than a fifth of its life left, otherwise 0.",
                isOne(served.filter(ServedCertificate::isExpiring).isPresent()));
    }

    private void disk() {
        final OptionalLong free = sources.host().freeDiskBytes();
        families.gauge(
                "state_disk_free_bytes",
                "Free space in the file system of the state directory, measured every second.",
                free.isPresent() ? Map.of(Labels.EMPTY, (double) free.getAsLong()) : Map.of());
        final OptionalLong room = sources.host().diskRoomBytes();
        families.gauge(
                "state_disk_room_bytes",
                "By how much the durable states may grow before that disk is full; negative if it is over full.",
                room.isPresent() ? Map.of(Labels.EMPTY, (double) room.getAsLong()) : Map.of());
    }

    private static int isOne(final boolean condition) {
        return condition ? 1 : 0;
    }
}
