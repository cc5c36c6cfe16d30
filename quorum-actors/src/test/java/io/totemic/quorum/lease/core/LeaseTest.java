/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import static io.totemic.quorum.Tables.MS;
import static io.totemic.quorum.Tables.digits;
import static io.totemic.quorum.Tables.ms;
import static io.totemic.quorum.Tables.nodes;
import static io.totemic.quorum.Tables.rule;
import static io.totemic.quorum.Tables.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.LeaseValue;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;
import io.totemic.quorum.silence.core.FailureDetector;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the transcripts of {@code lease-table.txt}, which explains their form, to the lease of node 1 and its pulses.
 */
class LeaseTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeSet ROSTER = nodes("123");

    private final List<String> effects = new ArrayList<>();
    private LeaseSettings settings;
    private Lease lease;
    private FailureDetector detector;
    private Pulses pulses;
    private RegularConfiguration ring =
            new RegularConfiguration(new RingId(SELF, 0), NodeSet.EMPTY, NodeSet.EMPTY, Level.CURRENT);
    private long lastTokenNs = LeaseTerm.PAST_NS;

    static Stream<Arguments> transcripts() throws IOException {
        try (InputStream table = LeaseTest.class.getResourceAsStream("lease-table.txt")) {
            return Arrays.stream(new String(table.readAllBytes(), StandardCharsets.UTF_8).split("\n== "))
                    .skip(1)
                    .map(text -> text.lines()
                            .filter(line -> !line.isBlank() && !line.startsWith("#"))
                            .toList())
                    .map(lines -> Arguments.of(lines.get(0), lines.subList(1, lines.size())));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("transcripts")
    void shouldFollowTheTranscript(final String name, final List<String> lines) {
        for (final String line : lines) {
            final List<String> cells =
                    Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
            final long nowNs = Long.parseLong(cells.get(0)) * MS;
            effects.clear();

            play(cells.get(1).split(" "), nowNs);
            advance(nowNs);

            final LeaseValue value = lease.value();
            assertThat(List.of(
                            lease.phase().name(),
                            value.isHeldAt(nowNs) ? ms(value.untilNs()) : "-",
                            String.join(", ", effects)))
                    .as(line)
                    .isEqualTo(cells.subList(2, 5));
        }
    }

    private void play(final String[] input, final long nowNs) {
        switch (input[0]) {
            case "start" -> {
                settings = settings(1200, Long.parseLong(input[1]));
                lease = new Lease(
                        settings, Long.parseLong(input[2]) * MS, 0, input[2].equals("0"), NodeId::value, nowNs);
                lease.onTimeouts(settings.tokenNs(), settings.consensusNs());
                detector = new FailureDetector(SELF, NodeId::value);
                pulses = new Pulses(1, lease, detector);
            }
            case "reload" -> {
                settings = settings(Long.parseLong(input[1]), Long.parseLong(input[2]));
                lease.onSettings(settings, nowNs);
            }
            case "install" -> install(nodes(input[1]), nowNs);
            case "synchronised" -> synchronise(input.length > 1 ? nodes(input[1]) : NodeSet.EMPTY, nowNs);
            case "quorate" -> decide(QuorumVerdict.State.QUORATE, nowNs);
            case "inquorate" -> decide(QuorumVerdict.State.NOT_QUORATE, nowNs);
            case "gather" -> {
                lease.onSuspended();
                decide(QuorumVerdict.State.PENDING, nowNs);
            }
            case "token" -> {
                lease.onTokens(ring.ringId(), lastTokenNs, nowNs);
                lastTokenNs = nowNs;
            }
            case "question" ->
                receive(input[1], new Pulse.Question(ring.ringId().seq(), 900 * MS, 1000 * MS), nowNs);
            case "newcomer" -> receive(input[1], new Pulse.Question(1, 1000 * MS, 1000 * MS), nowNs);
            case "echo" ->
                receive(
                        input[1],
                        new Pulse.Echo(
                                1,
                                Long.parseLong(input[2]) * MS,
                                lease.question().termNs(),
                                4),
                        nowNs);
            case "ended" -> pulses.onEnded(Long.parseLong(input[1]));
            case "stored" -> lease.onStored();
            case "doubt" -> lease.onVotesInDoubt();
            case "leave" -> lease.end();
            case "time" -> {}
            default -> throw new IllegalArgumentException(input[0]);
        }
    }

    private static LeaseSettings settings(final long consensusMs, final long silenceMs) {
        return new LeaseSettings(SELF, 1000 * MS, consensusMs * MS, 1400 * MS, 200 * MS, silenceMs * MS, 0);
    }

    private void install(final NodeSet members, final long nowNs) {
        lease.onLeft(ring.members().minus(members), nowNs);
        ring = new RegularConfiguration(
                new RingId(SELF, ring.ringId().seq() + 4), members, members.minus(ring.members()), Level.CURRENT);
        lastTokenNs = LeaseTerm.PAST_NS;
        if (lease.onInstalled(ring, nowNs)) {
            effects.add("holders continue");
        }
        detector.onInstalled(ring, nowNs);
        lease.onVotes(new byte[0]);
    }

    private void synchronise(final NodeSet withoutSilence, final long nowNs) {
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        for (final NodeId member : ring.members()) {
            final long silenceNs = withoutSilence.contains(member) ? 0 : settings.silenceNs();
            contributions.put(
                    member,
                    new Terms(
                                    silenceNs,
                                    settings.patienceNs(),
                                    settings.noticeNs(),
                                    0,
                                    0,
                                    0,
                                    0,
                                    0,
                                    Seniority.NONE,
                                    false)
                            .before(new byte[0]));
        }
        lease.onSynchronised(contributions, nowNs);
    }

    private void decide(final QuorumVerdict.State state, final long nowNs) {
        lease.onStatus(status(state, ring.ringId(), ring.members(), ROSTER), rule(ROSTER), true, nowNs);
    }

    private void receive(final String sender, final Pulse.Body body, final long nowNs) {
        final NodeId node = nodes(sender).lowest();
        final Effects<Pulses.Send> sends = new Effects<>();
        pulses.onPulse(new Pulse(node, node.value(), nowNs, body, Pulse.Suspects.NONE, List.of()), nowNs, sends);
        sends.drainTo(this::note);
    }

    private void advance(final long nowNs) {
        final Effects<LeaseEffect> own = new Effects<>();
        final Effects<Pulses.Send> sends = new Effects<>();
        lease.advance(nowNs, own);
        pulses.onTime(nowNs, sends, new Effects<>());
        lease.checkLapse(nowNs, own);
        own.drainTo(effect -> effects.add(effect.getClass().getSimpleName()));
        sends.drainTo(this::note);
    }

    private void note(final Pulses.Send send) {
        effects.add(
                send.pulse().body() instanceof Pulse.Echo echo
                        ? "promise " + ms(echo.termNs())
                        : "ask " + digits(send.targets()));
    }
}
