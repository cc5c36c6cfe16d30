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
import io.totemic.protocol.Capability;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the {@link HealthCheck} of one node, and applies its effects. It is a part of the membership actor, because a
 * verdict holds only for the candidates that the membership protocol has at that moment.
 */
final class HealthKeeper {

    private final MembershipFsm fsm;
    private final MembershipFrames frames;
    private final MembershipProbe probe;
    private final Consumer<NodeSet> exclusion;
    private final HealthCheck check;
    private final Effects<HealthEffect> effects = new Effects<>();
    private final SicknessLog log = new SicknessLog();
    private MembershipSettings settings;
    private MembershipActor.LeaseNews lease = MembershipActor.LeaseNews.NONE;

    /** {@code exclusion} makes the membership protocol form a ring without some nodes. */
    HealthKeeper(
            final MembershipSettings settings,
            final MembershipFsm fsm,
            final MembershipFrames frames,
            final MembershipProbe probe,
            final Consumer<NodeSet> exclusion) {
        this.settings = settings;
        this.fsm = fsm;
        this.frames = frames;
        this.probe = probe;
        this.exclusion = exclusion;
        check = new HealthCheck(settings.self(), timers(), outline());
    }

    /** The core, for inputs that need no translation. */
    HealthCheck check() {
        return check;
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
        if (!fsm.isListening() || !settings.capabilities().has(Capability.BEACONS)) {
            return Deadlines.NONE;
        }
        check.onRing(outline(), nowNs);
        final long nextNs = check.onTime(nowNs, effects);
        effects.drainTo(this::apply);
        log.sick(check.sickNodes());
        return nextNs;
    }

    private void apply(final HealthEffect effect) {
        if (effect instanceof HealthEffect.Send send) {
            frames.sendBeacon(send.peers(), send.beacon());
        } else if (effect instanceof HealthEffect.Exclude exclude) {
            exclude.culprits().forEach(log::excluded);
            exclusion.accept(NodeSet.copyOf(
                    exclude.culprits().stream().map(SickNode::node).toList()));
        } else if (effect instanceof HealthEffect.KeepOut keepOut) {
            fsm.onUnfit(keepOut.nodes());
        } else if (effect instanceof HealthEffect.Witnesses witnesses) {
            fsm.onWitnesses(witnesses.nodes());
        } else if (effect instanceof HealthEffect.Banned banned) {
            log.banned(banned);
            probe.quarantined(banned.culprit().node(), banned.holdNs());
        }
    }

    /** The nodes that the health check or the failure detector finds sick. */
    List<SickNode> sickNodes() {
        return Stream.concat(
                        check.sickNodes().stream(),
                        lease.stalling().asList().stream().map(node -> new SickNode(node, Symptom.STALLS)))
                .toList();
    }

    private RingOutline outline() {
        return fsm.outline(lease.rule(), lease.isWaitingForDisk());
    }

    private HealthTimers timers() {
        return HealthTimers.of(settings.tokenNs(), settings.consensusNs(), lease.silenceNs());
    }
}
