/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a few seeds of the liveness check; {@code ./totemic explore} runs many. */
@Tag("full")
@Tag("virtual")
class SickHistoryTest {

    @Test
    void shouldServeWhileAMinorityStaysSick() {
        assertThat(violationsOf(1, 8)).isEmpty();
    }

    /** A late node was needed while a healthy one restarted, and then kept the healthy one out. */
    @Test
    void shouldPreferAHealthyNodeToALateOneThatWasNeeded() {
        assertThat(violationsOf(167, 1)).isEmpty();
    }

    /** A node was restarted on a full disk, and ended instead of staying out until the disk was repaired. */
    @Test
    void shouldOutlastAFullDiskBeforeTheFirstRing() {
        assertThat(violationsOf(427368740238L, 1)).isEmpty();
    }

    /** A restarted node said that a blocked replica was needed, which overruled the members that knew better. */
    @Test
    void shouldSpareABlockedReplicaWhileAnotherNodeRestarts() {
        assertThat(violationsOf(319424580030L, 1)).isEmpty();
    }

    /** A late node missed all others, and a healthy one was excluded as the higher end of a broken link. */
    @Test
    void shouldNotBlameTheHealthyEndOfALateNodesLink() {
        assertThat(violationsOf(354937926397L, 1)).isEmpty();
    }

    /** An excluded node excluded its accuser in turn, and a third member heard of that first. */
    @Test
    void shouldNotBelieveTheAnswerOfAnExcludedNodeBeforeItsExclusion() {
        assertThat(violationsOf(762871073656L, 1)).isEmpty();
    }

    /** A late member passed on the failed list of an excluded node, and a healthy member adopted it. */
    @Test
    void shouldNotSplitAMajorityThatHasAgreed() {
        assertThat(violationsOf(612506471852L, 1)).isEmpty();
    }

    /** An excluded node and a healthy one missed each other, and the healthy one was the higher end of that link. */
    @Test
    void shouldNotCountTheLinksOfAnExcludedNode() {
        assertThat(violationsOf(185724190782L, 1)).isEmpty();
    }

    /** A ring stood still, its replicas took that for missing disks, and a late node was called back. */
    @Test
    void shouldNotCallBackALateNodeBecauseTheRingStandsStill() {
        assertThat(violationsOf(384490750086L, 1)).isEmpty();
    }

    /** With long timers, a ban ended before the ring served again, and the banned node stopped the next ring too. */
    @Test
    void shouldServeBetweenTwoBansWithLongTimers() {
        assertThat(violationsOf(792090270831L, 1)).isEmpty();
    }

    /** A node that lost most frames looked like a broken link, and the healthy end of that link was excluded. */
    @Test
    void shouldNotTakeHeavyLossForABrokenLink() {
        assertThat(violationsOf(168792376154L, 1)).isEmpty();
        assertThat(violationsOf(805497497106L, 1)).isEmpty();
    }

    /** A distant node slowed the token, and healthy nodes were banned before they had requested a lost frame. */
    @Test
    void shouldLetASlowRingRepairALostFrame() {
        assertThat(violationsOf(96271455453L, 1)).isEmpty();
    }

    /** The token was held, and a node that had requested a frame in vain no longer reported it as missing. */
    @Test
    void shouldFindLostLongFramesWhileTheTokenIsHeld() {
        assertThat(violationsOf(85527466255L, 1)).isEmpty();
    }

    /** The data of a node arrived a second late, but so steadily that the ring never stood still for long. */
    @Test
    void shouldExcludeANodeWhoseLateDataKeepsTheRingMoving() {
        assertThat(violationsOf(357616421220L, 1)).isEmpty();
    }

    /** A link was so slow that its first beacon looked like a return, which started the node's deadline anew. */
    @Test
    void shouldNotTakeAVeryLateNodeForOneThatHasReturned() {
        assertThat(violationsOf(790884898086L, 1)).isEmpty();
        assertThat(violationsOf(754443502498L, 1)).isEmpty();
    }

    /** Three members missed a lossy node. The fourth heard it by chance, and blamed one of the three. */
    @Test
    void shouldNotSeeOneBrokenLinkWhereSeveralMembersMissANode() {
        assertThat(violationsOf(347237862549L, 1)).isEmpty();
    }

    /** The replicas of a slow ring asked for absent nodes, which called back a member that was just being excluded. */
    @Test
    void shouldNotCallBackANodeBeforeTheRingHasTriedToDoWithoutIt() {
        assertThat(violationsOf(254467688152L, 1)).isEmpty();
    }

    /** A distant node slowed each change of the ring so much that a ban ended before the map served again. */
    @Test
    void shouldNotUseUpABanWhileTheRingStandsStill() {
        assertThat(violationsOf(405795087159L, 1)).isEmpty();
    }

    /** A node could not send long frames, and first needed one for the ring that followed a cut or a restart. */
    @Test
    void shouldExcludeTheSenderOfAMessageAsSoonAsAllOthersReportItMissing() {
        assertThat(violationsOf(819380707801L, 1)).isEmpty();
        assertThat(violationsOf(313235936069L, 1)).isEmpty();
    }

    /** These histories fail if the restarted node excludes the sick one before the healthy member does. */
    @Test
    void shouldLetARestartedNodeJoinTheHealthyOneOfTwoMembers() {
        assertThat(violationsOf(772300990308L, 1)).isEmpty();
        assertThat(violationsOf(661200451282L, 1)).isEmpty();
    }

    /** A sequencer lost its heartbeats, and was excluded as silent before the ring stalled, so nobody examined it. */
    @Test
    void shouldNameANodeThatLosesOnlyTheStreamOfItsHeartbeats() {
        assertThat(violationsOf(565431681422L, 1)).isEmpty();
    }

    /** Only one member acted on the last will, and the others believed the new process when it accused that member. */
    @Test
    void shouldKeepTheMemberThatFirstNoticesAQuickRestart() {
        assertThat(violationsOf(920060036493L, 1)).isEmpty();
    }

    /** A healthy member banned the sender of lost data, and a restarted node took that for a broken link. */
    @Test
    void shouldNotBlameTheFirstNodeThatBansTheSenderOfLostData() {
        assertThat(violationsOf(6830116759L, 1)).isEmpty();
    }

    /** A congested port dropped the frames of one healthy sender, which was excluded as the higher end of that path. */
    @Test
    void shouldBlameTheEndOfAPathThatDoesNotReceive() {
        assertThat(violationsOf(423169315225L, 1)).isEmpty();
        assertThat(violationsOf(530393496352L, 1)).isEmpty();
    }

    @Test
    void shouldServeBesideTwoMildFaults() {
        assertThat(violationsOf(HistoryKind.SICK_PAIRS, 1, 3)).isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldServeInMoreHistories() {
        assertThat(violationsOf(9, 25)).isEmpty();
    }

    /** Only one receiver had lost enough trials of a lossy sender, and was called sick together with it. */
    @Test
    void shouldNameALossySenderAlone() {
        assertThat(violationsOf(894742013073L, 1)).isEmpty();
    }

    /** A member with a round trip of 299 ms found a healthy node late, and the others took its word. */
    @Test
    void shouldNotBelieveAMemberThatIsAlmostLateItself() {
        assertThat(violationsOf(HistoryKind.SICK_PAIRS, 792682367928L, 1)).isEmpty();
        assertThat(violationsOf(HistoryKind.SICK_PAIRS, 867759979571L, 1)).isEmpty();
    }

    /** The first to notice a congested member was excluded in its place, and that member kept returning. */
    @Test
    void shouldKeepOutACongestedMemberWhoseBeaconsOftenPass() {
        assertThat(violationsOf(HistoryKind.SICK_PAIRS, 271046903413L, 1)).isEmpty();
    }

    /** A restarted node banned the member that had banned the sick node, and then stayed outside with the sick one. */
    @Test
    void shouldLetARestartedNodeReturnWhileOneMemberHasBannedAnother() {
        assertThat(violationsOf(327294674224L, 1)).isEmpty();
    }

    /** Only a node outside still had a ban on the culprit, so the ring banned nobody, and took it back at once. */
    @Test
    void shouldBanANodeThatOnlyAnOutsiderAccuses() {
        assertThat(violationsOf(915279453034L, 1)).isEmpty();
    }

    private static List<String> violationsOf(final long from, final int seeds) {
        return violationsOf(HistoryKind.SICK, from, seeds);
    }

    private static List<String> violationsOf(final HistoryKind kind, final long from, final int seeds) {
        final List<String> violations = new ArrayList<>();
        Histories.drawn(kind, OptionalInt.empty()).run(from, seeds, outcome -> {
            assertThat(outcome.counts().get("writes")).isPositive();
            outcome.violations().forEach(violation -> violations.add("seed " + outcome.seed() + ": " + violation));
            return true;
        });
        return violations;
    }
}
