/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.membership.core.MembershipFsm;
import io.totemic.membership.core.MembershipSettings;
import io.totemic.membership.health.core.HealthCheck;
import io.totemic.membership.health.core.HealthEffect;
import io.totemic.membership.health.core.HealthTimers;
import io.totemic.membership.health.core.RingOutline;
import io.totemic.membership.health.core.Survey;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.StateName;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Trial;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the {@link HealthCheck} and the {@link Survey} of one node, and applies their effects. It is a part of the
 * membership actor, because a verdict holds only for the candidates that the membership protocol has at that moment.
 */
final class HealthKeeper {

    private final MembershipFsm fsm;
    private final MembershipFrames frames;
    private final MembershipProbe probe;
    private final Consumer<NodeSet> exclusion;
    private final HealthCheck check;
    private final Survey survey;
    private final Effects<Trial> trials = new Effects<>();
    private final Effects<HealthEffect> effects = new Effects<>();
    private final SicknessLog log = new SicknessLog();
    private MembershipSettings settings;
    private MembershipActor.LeaseNews lease = MembershipActor.LeaseNews.NONE;
    private long stalledSinceNs = Deadlines.NONE;

    /** {@code exclusion} makes the membership protocol form a ring without some nodes. */
    HealthKeeper(
            final MembershipSettings settings,
            final MembershipFsm fsm,
            final MembershipFrames frames,
            final MembershipProbe probe,
            final Consumer<NodeSet> exclusion,
            final int longFrameBytes) {
        this.settings = settings;
        this.fsm = fsm;
        this.frames = frames;
        this.probe = probe;
        this.exclusion = exclusion;
        check = new HealthCheck(settings.self(), timers(), outline(), fsm.exclusions());
        survey = new Survey(settings.self(), longFrameBytes);
    }

    /** The core, for inputs that need no translation. */
    HealthCheck check() {
        return check;
    }

    void onTrial(final Trial trial, final long nowNs) {
        survey.onTrial(trial, nowNs);
    }

    /** The ring has last made progress at this time; {@code Deadlines.NONE} if it makes progress now. */
    void onLastProgress(final long sinceNs) {
        stalledSinceNs = sinceNs;
    }

    void onSettings(final MembershipSettings changed) {
        settings = changed;
        check.onTimers(timers());
    }

    void onLease(final MembershipActor.LeaseNews news) {
        lease = news;
        fsm.onSilenceInForce(news.silenceNs() > 0);
        check.onTimers(timers());
    }

    /** Does what is due; called after each input of the actor. Returns when to call it again. */
    long advance(final long nowNs) {
        if (!fsm.isListening()) {
            return Deadlines.NONE;
        }
        check.onRing(outline(), nowNs);
        final long bansNs = fsm.exclusions().onTime(nowNs, effects);
        final long nextNs = Math.min(bansNs, check.onTime(nowNs, effects));
        effects.drainTo(this::apply);
        final long surveyNs = advanceSurvey(nowNs);
        log.sick(found());
        return Math.min(nextNs, surveyNs);
    }

    private long advanceSurvey(final long nowNs) {
        final NodeSet peers = fsm.installedMembers().minus(settings.self());
        survey.onPeers(peers, nowNs);
        if (fsm.stateName() != StateName.OPERATIONAL) {
            return Deadlines.NONE;
        }
        final long nextNs = survey.onTime(nowNs, stalledSinceNs, timers(), trials);
        trials.drainTo(trial -> frames.sendTrial(peers, trial));
        return nextNs;
    }

    /** An examination knows more about a node than the survey, so its finding has precedence. */
    private List<SickNode> found() {
        final TreeMap<NodeId, SickNode> byNode = new TreeMap<>();
        survey.sickNodes().forEach(sick -> byNode.put(sick.node(), sick));
        check.sickNodes().forEach(sick -> byNode.put(sick.node(), sick));
        return List.copyOf(byNode.values());
    }

    private void apply(final HealthEffect effect) {
        if (effect instanceof HealthEffect.Send send) {
            frames.sendBeacon(send.peers(), send.beacon());
        } else if (effect instanceof HealthEffect.Exclude exclude) {
            exclude.culprits().forEach(log::excluded);
            exclusion.accept(NodeSet.copyOf(
                    exclude.culprits().stream().map(SickNode::node).toList()));
        } else if (effect instanceof HealthEffect.Witnesses witnesses) {
            fsm.onWitnesses(witnesses.nodes());
        } else if (effect instanceof HealthEffect.Banned banned) {
            log.banned(banned);
            probe.quarantined(banned.culprit().node(), banned.holdNs());
        }
    }

    /** Excludes members that stall again and again, unless they are needed. */
    void onStalling(final NodeSet nodes, final long nowNs) {
        final NodeSet candidates = nodes.and(outline().candidates());
        if (!candidates.isEmpty() && fsm.exclusions().excludesStalling(nowNs)) {
            check.onSilentMember(nowNs);
            apply(new HealthEffect.Exclude(candidates.asList().stream()
                    .map(node -> new SickNode(node, Symptom.STALLS))
                    .toList()));
        }
    }

    /** The nodes that the health check, the survey or the failure detector finds sick. */
    List<SickNode> sickNodes() {
        return Stream.concat(
                        found().stream(),
                        fsm.exclusions().stalling().asList().stream().map(node -> new SickNode(node, Symptom.STALLS)))
                .toList();
    }

    private RingOutline outline() {
        return fsm.outline(lease.rule(), lease.isWaitingForDisk());
    }

    private HealthTimers timers() {
        return HealthTimers.of(settings.tokenNs(), settings.consensusNs(), lease.silenceNs());
    }
}
