/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.config.TotemConfig;
import java.time.Duration;

/**
 * How long the cluster may take. Each limit is a formula of the manual over the configuration file. None comes from the
 * product, which would otherwise excuse its own delays.
 */
final class TimeLimits {
    /** The session of a client runs out after 10 s, and the locks of a lost node's clients wait for 3 s more. */
    static final Duration CLIENT = Duration.ofSeconds(13);

    /** The longest ban lasts 160 s, and can be doubled while the ring stands still. */
    static final Duration RETURN = Duration.ofSeconds(2 * 160);

    /** A call that a fault has left waiting ends after 30 s, and then the session of its client may have to. */
    static final Duration CALLS = Duration.ofSeconds(30).plus(CLIENT);

    /** A node waits up to 20 s for its holders, and as long again for the others to have its state. */
    static final Duration STOP = Duration.ofSeconds(2 * 20 + 1);

    /** When a member is named of which one kind of traffic does not get through, even if that does no harm. */
    static final Duration NAMING_OF_STREAMS = Duration.ofSeconds(11);

    static final Duration NAMING_OF_PATHS = NAMING_OF_STREAMS.plusSeconds(7);
    static final Duration NAMING_OF_LONG_FRAMES = Duration.ofSeconds(55);
    static final Duration NAMING_OF_DISTANCE = Duration.ofSeconds(14);
    static final Duration CLEARING_OF_DISTANCE = Duration.ofSeconds(4);

    /** A measured round trip includes up to a second on the clock of the peer, and is wrong by its drift. */
    private static final Duration ROUND_TRIP_ERROR = Duration.ofMillis(Application.DRIFT_MAX_PER_MILLE);

    /** A member with a longer round trip is distant, because the others seem more than four times as near. */
    static final Duration DISTANT =
            Hosts.HOP.multipliedBy(2).plus(ROUND_TRIP_ERROR).multipliedBy(4).plus(ROUND_TRIP_ERROR);

    /** An application's own turn: a request for a lock, a read, some work and a write. */
    private static final Duration TURN = Duration.ofMillis(1_500);

    private static final Duration TIME_TO_STOP = Duration.ofSeconds(1);

    /** Two changes of the ring take about twenty rotations each, and the four calls of a turn up to four each. */
    private static final int ROTATIONS = 2 * 20 + 4 * 4;

    private final Duration rotation;
    private final Duration token;
    private final Duration consensus;
    private final Duration hold;
    private final Duration silence;

    TimeLimits(final TotemConfig totem, final Duration silence, final int hosts) {
        rotation = Hosts.HOP.multipliedBy(hosts);
        token = Duration.ofMillis(totem.tokenMs());
        consensus = Duration.ofMillis(totem.consensusMs());
        hold = Duration.ofMillis(totem.holdMs());
        this.silence = silence;
    }

    boolean hasSilence() {
        return !silence.isZero();
    }

    Duration takeover() {
        return silence.isZero() ? token.plus(consensus).plus(hold) : silence.plus(TIME_TO_STOP);
    }

    Duration longestRoundTrip() {
        return (silence.isZero() ? token : silence).dividedBy(3);
    }

    /** Without silence, a late member stays for as long as the token comes round in time. */
    Duration toleratedRoundTrip() {
        return silence.isZero() ? token : longestRoundTrip();
    }

    /** The longest of the deadlines after which a sick node is left out. */
    Duration exclusion() {
        return silence.isZero() ? token.multipliedBy(4).dividedBy(3).plus(consensus) : silence.multipliedBy(2);
    }

    /** When a node is named whose replica stores nothing. */
    Duration namingOfDisks() {
        return lease().multipliedBy(5).plus(TURN);
    }

    /** When a node is named whose replica of a lock or a queue does not respond. */
    Duration namingOfReplicas() {
        return lease().multipliedBy(3).dividedBy(2).plus(TURN);
    }

    private Duration lease() {
        return silence.isZero() ? consensus : silence;
    }

    /**
     * The longest time for which a lock, an office, a role or a job may stand still.
     *
     * @param exclusions how many deadlines for sick nodes may follow each other
     * @param distance what members that are far away, but near enough to stay, add to a rotation
     */
    Duration standstill(final int exclusions, final Duration distance) {
        return exclusion()
                .plus(lease())
                .multipliedBy(exclusions)
                .plus(takeover())
                .plus(TURN)
                .plus(rotation.plus(distance).multipliedBy(ROTATIONS));
    }
}
