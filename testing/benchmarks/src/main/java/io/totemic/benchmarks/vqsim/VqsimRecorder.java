/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.vqsim;

import io.totemic.benchmarks.vqsim.core.NodeInfo;
import io.totemic.benchmarks.vqsim.core.Step;
import io.totemic.benchmarks.vqsim.core.Topology;
import io.totemic.benchmarks.vqsim.core.VoteConfiguration;
import io.totemic.benchmarks.vqsim.core.VoteEvent;
import io.totemic.benchmarks.vqsim.core.VoteScenario;
import io.totemic.config.ClusterConfig;
import io.totemic.config.CorosyncConfParser;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.TallyModes;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.quorum.core.VoteRecording;
import io.totemic.settings.NodeSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs scenarios on the real votequorum, and writes down what its nodes received and did. */
final class VqsimRecorder {

    /**
     * A scenario that was run.
     *
     * @param text for {@link VoteRecording}; empty if the configuration was refused
     * @param isRefused whether the real one refuses the configuration
     * @param isRefusedByTotemic whether Totemic's parser does
     */
    record Recording(String text, boolean isRefused, boolean isRefusedByTotemic) {}

    private VqsimRecorder() {}

    static Recording record(final VoteScenario scenario) throws IOException, InterruptedException {
        final boolean isRefusedByTotemic = !CorosyncConfParser.parse("vqsim", text(scenario.configuration()))
                .problems()
                .isEmpty();
        try (VqsimProcess process = new VqsimProcess(scenario.configuration())) {
            final boolean isRefused = process.refusal().isPresent();
            if (isRefused || isRefusedByTotemic) {
                return new Recording("", isRefused, isRefusedByTotemic);
            }
            final VoteQuorumSettings settings = settings(scenario.configuration());
            final StringBuilder text = new StringBuilder(VoteRecording.header(settings));
            final Topology topology = new Topology(scenario.configuration().nodes(), 0);
            for (final Step step : scenario.steps()) {
                if (topology.isApplicable(step)) {
                    topology.apply(step);
                    process.apply(step);
                    text.append(step).append('\n');
                    for (final int node : topology.up().keySet()) {
                        append(
                                text,
                                node,
                                process.node(node).events(),
                                settings.device().isPresent());
                    }
                }
            }
            return new Recording(text.toString(), false, false);
        }
    }

    private static void append(
            final StringBuilder text, final int node, final List<VoteEvent> events, final boolean hasDevice) {
        final List<String> words = new ArrayList<>();
        for (final VoteEvent event : events) {
            if (event instanceof VoteEvent.SyncStarted sync) {
                words.add(sync.members().stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]")));
            } else if (event instanceof VoteEvent.Heard heard
                    && (hasDevice || heard.info().nodeId() != 0)) {
                words.add("<" + heard.sender() + ":" + word(heard.info()));
            } else if (event instanceof VoteEvent.Sent sent
                    && (hasDevice || sent.info().nodeId() != 0)) {
                words.add(">" + word(sent.info()));
            } else if (event instanceof VoteEvent.Told told) {
                words.add(told.quorate() ? "Q" : "N");
            } else if (event instanceof VoteEvent.WindowPassed) {
                words.add("W");
            }
        }
        if (!words.isEmpty()) {
            text.append(node).append(": ").append(String.join(" ", words)).append('\n');
        }
    }

    private static String word(final NodeInfo info) {
        return info.nodeId() + "/" + info.votes() + "/" + info.expectedVotes() + "/" + info.flags();
    }

    private static String text(final VoteConfiguration configuration) {
        return configuration.corosyncConf("state").replace("  transport: knet\n", "  secauth: off\n");
    }

    /**
     * Totemic's settings, with two habits of the real one: two_node is on for other numbers of nodes and votes too, and
     * expected_votes is ignored where the expected votes are tracked.
     */
    private static VoteQuorumSettings settings(final VoteConfiguration configuration) {
        final VoteQuorumSettings parsed =
                NodeSettings.quorumSettings(ClusterConfig.fromText(text(configuration)), NodeId.of(1));
        final TallyModes modes = parsed.modes();
        final TallyModes real = new TallyModes(
                configuration.options().containsKey("two_node")
                        && !configuration.options().containsKey("auto_tie_breaker"),
                modes.isWaitForAll(),
                modes.isLastManStanding(),
                modes.tieBreaker(),
                modes.allowsDownscale(),
                modes.isTrackingExpectedVotes());
        final int expected = modes.isTrackingExpectedVotes() && parsed.device().isEmpty()
                ? configuration.votes().stream().mapToInt(Integer::intValue).sum()
                : parsed.expectedVotes();
        return parsed.with(new Roster(parsed.votes(), expected, real));
    }
}
