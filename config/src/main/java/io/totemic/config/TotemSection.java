/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.math.BigInteger;
import java.util.Optional;

/**
 * Section totem: validates the rules between its keys and computes its effective values.
 *
 * <p>A rule is skipped if one of its keys has already been reported. Source: corosync.conf(5), totem.
 */
final class TotemSection {

    /** Minimum of every timer: three ticks of Corosync's scheduler. */
    static final int MINIMUM_TIMER_MS = 30;

    /** Leaves nine pulses, each well above the delays of a scheduler. */
    private static final int MINIMUM_SILENCE_MS = 200;

    private static final long MAXIMUM_TOKEN_MS = 1_000_000_000;
    private static final int SORT_QUEUE_SLOTS = 16_384;

    private final SectionValues totem;
    private final SectionValues link;
    private final int linkNumber;
    private final int nodeCount;
    private final SectionValues totemic;
    private final boolean hasShortTimeouts;

    TotemSection(
            final SectionValues totem,
            final SectionValues link,
            final int linkNumber,
            final int nodeCount,
            final SectionValues totemic) {
        this.totem = totem;
        this.link = link;
        this.linkNumber = linkNumber;
        this.nodeCount = nodeCount;
        this.totemic = totemic;
        hasShortTimeouts = totemic.text("timeouts").equals("short");
    }

    /** Reports missing and contradictory settings. */
    void check() {
        if (!totem.isSet("version") && !totem.isBad("version")) {
            totem.problem("version", "is not set, must be 2");
        }
        if (totem.isSet("transport")) {
            totem.notice("transport", "is " + totem.text("transport") + ", but frames are always sent over Aeron UDP");
        }
        checkTimers();
        if (!totem.isBad("window_size", "max_messages")) {
            checkWindow();
        }
    }

    private void checkTimers() {
        if (totem.isBad("token", "token_coefficient", "token_retransmits_before_loss_const")) {
            return;
        }
        final long tokenMs = effectiveTokenMs();
        final boolean isTokenSet = totem.isSet("token");
        if (tokenMs > MAXIMUM_TOKEN_MS) {
            final String key = totem.isSet("token_coefficient") ? "token_coefficient" : "token";
            totem.problem(
                    key,
                    "is " + totem.text(key) + " ms, which makes the effective token timeout of " + nodeCount + " nodes "
                            + tokenMs + " ms, must be at most " + MAXIMUM_TOKEN_MS + " ms");
        } else if (tokenMs < MINIMUM_TIMER_MS) {
            totem.problem(
                    "token",
                    "is " + totem.number("token") + " ms, effective " + tokenMs + " ms for " + nodeCount
                            + " nodes, must be at least " + MINIMUM_TIMER_MS + " ms");
        } else if (!totem.isBad("token_retransmit")) {
            final int retransmitMs = tokenRetransmitMs();
            if (retransmitMs < MINIMUM_TIMER_MS) {
                final boolean blameRetransmits = totem.isSet("token_retransmits_before_loss_const") && !isTokenSet;
                final String key = blameRetransmits ? "token_retransmits_before_loss_const" : "token";
                totem.problem(
                        key,
                        "is " + totem.number(key) + ", which makes token_retransmit " + retransmitMs
                                + " ms (effective token " + tokenMs + " ms / "
                                + totem.number("token_retransmits_before_loss_const") + ".2), must make it at least "
                                + MINIMUM_TIMER_MS + " ms");
            } else {
                checkHold(tokenMs);
                checkHeartbeat(tokenMs);
            }
        }
        if (tokenMs >= MINIMUM_TIMER_MS && tokenMs <= MAXIMUM_TOKEN_MS && !totem.isBad("consensus", "join")) {
            checkConsensus(tokenMs);
            checkSilence();
        }
    }

    private void checkHold(final long tokenMs) {
        if (!totem.isBad("hold") && holdMs() >= tokenMs) {
            final boolean isHoldSet = totem.isSet("hold");
            final String key = isHoldSet ? "hold" : "token_retransmit";
            final String found = isHoldSet
                    ? "is " + holdMs() + " ms, must be "
                    : "is " + tokenRetransmitMs() + " ms, which makes hold " + holdMs() + " ms, must make it ";
            totem.problem(key, found + "less than the effective totem.token (" + tokenMs + " ms)");
        }
    }

    private void checkConsensus(final long tokenMs) {
        final int consensusMs = consensusMs();
        final int joinMs = totem.integer("join");
        if (consensusMs < joinMs) {
            if (totem.isSet("consensus")) {
                totem.problem(
                        "consensus", "is " + consensusMs + " ms, must be at least totem.join (" + joinMs + " ms)");
            } else {
                totem.problem(
                        "join",
                        "is " + joinMs + " ms, must be at most totem.consensus (" + consensusMs
                                + " ms, 1.2 * effective totem.token)");
            }
        } else if (consensusMs < DerivedTimeouts.consensusMs((int) tokenMs)) {
            totem.notice(
                    "consensus",
                    "is " + consensusMs + " ms, should be at least 1.2 * effective totem.token ("
                            + DerivedTimeouts.consensusMs((int) tokenMs) + " ms)");
        }
    }

    private void checkSilence() {
        if (totemic.isBad("silence") || totemic.integer("silence") == 0) {
            return;
        }
        if (totemic.integer("silence") < MINIMUM_SILENCE_MS) {
            totemic.problem(
                    "silence",
                    "is " + totemic.integer("silence") + " ms, must be 0 or at least " + MINIMUM_SILENCE_MS + " ms");
        } else if (!totemic.isBad("exclude_sick")
                && totemic.text("exclude_sick").equals("no")) {
            totemic.problem(
                    "exclude_sick",
                    "is no, but totemic.silence needs to exclude sick nodes: remove one of the two keys");
        } else {
            silenceObstacle().ifPresent(why -> totemic.notice("silence", "has no effect: " + why));
        }
    }

    /** A keeper has the silence of the applications beside it, unless its file asks for the timing of Corosync. */
    private int silenceMs() {
        final boolean isImplied = !totemic.isSet("silence")
                && totemic.text("keep").equals("yes")
                && totemic.text("exclude_sick").equals("yes")
                && !totem.isSet("token");
        return isImplied ? TotemConfig.USUAL_SILENCE_MS : totemic.integer("silence");
    }

    private Optional<String> silenceObstacle() {
        if (nodeCount < 3) {
            return Optional.of("it takes three nodes for a majority to exclude one");
        }
        final long limitMs = Math.min(effectiveTokenMs(), consensusMs());
        return silenceMs() > limitMs
                ? Optional.of("it is longer than the effective totem.token or totem.consensus (" + limitMs + " ms)")
                : Optional.empty();
    }

    private void checkHeartbeat(final long tokenMs) {
        if (totem.isBad("heartbeat_failures_allowed", "max_network_delay")) {
            return;
        }
        final long heartbeatMs = heartbeatMs();
        if (heartbeatMs >= tokenMs) {
            totem.notice(
                    "heartbeat_failures_allowed",
                    "has no effect: the heartbeat timeout is " + heartbeatMs
                            + " ms, not less than the effective totem.token (" + tokenMs + " ms)");
        }
    }

    private void checkWindow() {
        final long slots = totem.number("window_size") + totem.number("max_messages");
        if (slots >= SORT_QUEUE_SLOTS) {
            final String key = totem.isSet("window_size") ? "window_size" : "max_messages";
            totem.problem(
                    key,
                    "is " + totem.number(key) + ", which makes window_size + max_messages " + slots
                            + ", must make it less than " + SORT_QUEUE_SLOTS);
        }
    }

    private long effectiveTokenMs() {
        return DerivedTimeouts.tokenMs(tokenMs(), tokenCoefficientMs(), nodeCount);
    }

    private int tokenMs() {
        return hasShortTimeouts && !totem.isSet("token") ? DerivedTimeouts.SHORT_TOKEN_MS : totem.integer("token");
    }

    private int tokenCoefficientMs() {
        return hasShortTimeouts && !totem.isSet("token_coefficient")
                ? DerivedTimeouts.SHORT_TOKEN_COEFFICIENT_MS
                : totem.integer("token_coefficient");
    }

    private int tokenRetransmitMs() {
        return totem.isSet("token_retransmit")
                ? totem.integer("token_retransmit")
                : DerivedTimeouts.tokenRetransmitMs(
                        Math.toIntExact(effectiveTokenMs()), totem.integer("token_retransmits_before_loss_const"));
    }

    private int holdMs() {
        return totem.isSet("hold") ? totem.integer("hold") : DerivedTimeouts.holdMs(tokenRetransmitMs());
    }

    private int consensusMs() {
        return totem.isSet("consensus")
                ? totem.integer("consensus")
                : DerivedTimeouts.consensusMs(Math.toIntExact(effectiveTokenMs()));
    }

    private long heartbeatMs() {
        return DerivedTimeouts.heartbeatMs(
                totem.integer("heartbeat_failures_allowed"), tokenRetransmitMs(), totem.integer("max_network_delay"));
    }

    /** Creates the effective values. Must be called only if there are no problems. */
    TotemConfig build() {
        return new TotemConfig(
                2,
                totem.text("cluster_name"),
                tokenMs(),
                tokenCoefficientMs(),
                Math.toIntExact(effectiveTokenMs()),
                totem.integer("token_warning"),
                totem.integer("token_retransmits_before_loss_const"),
                tokenRetransmitMs(),
                holdMs(),
                totem.integer("join"),
                totem.integer("send_join"),
                consensusMs(),
                totem.integer("merge"),
                totem.integer("fail_recv_const"),
                totem.integer("seqno_unchanged_const"),
                totem.integer("heartbeat_failures_allowed"),
                totem.integer("max_network_delay"),
                heartbeatMs() < effectiveTokenMs() ? Math.toIntExact(heartbeatMs()) : 0,
                totem.integer("window_size"),
                totem.integer("max_messages"),
                totem.integer("accelerated_window"),
                totem.integer("miss_count_const"),
                totem.integer("netmtu"),
                totem.isOn("cancel_token_hold_on_retransmit"),
                link.integer("mcastport") + (link.isSet("mcastport") ? 0 : linkNumber),
                new BigInteger(totem.text("config_version")).longValue(),
                silenceObstacle().isEmpty() ? silenceMs() : 0,
                totemic.text("exclude_sick").equals("yes"));
    }
}
