/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import io.totemic.config.LinkConfig;
import io.totemic.config.LinkMode;
import io.totemic.config.LinksConfig;
import java.util.Comparator;
import java.util.Optional;

/**
 * Chooses the links that frames to one peer take.
 *
 * <p>Passive: the best link that is up. Active: all that are up. If none is up, all are used. A single link is always
 * used, and needs no pings. A doubtful link gets no copies: the few that it passes would overtake frames on a good
 * link, which the receiver then takes for lost.
 */
public final class LinkChoice {
    private final LinkHealth[] healths = new LinkHealth[LinkConfig.LINKS_MAX];
    private int[] bestFirst = {};
    private LinkMode mode;
    private int chosen;

    /** A peer that has not answered yet. */
    public LinkChoice(final LinksConfig links) {
        change(links);
    }

    /** Replaces the links. Those that remain keep their health, as long as there are several. */
    public void change(final LinksConfig links) {
        for (int link = 0; link < healths.length; link++) {
            final Optional<LinkConfig> config = links.find(link);
            if (config.isPresent() && healths[link] != null && links.isRedundant()) {
                healths[link].change(config.get());
            } else {
                healths[link] = config.map(LinkHealth::new).orElse(null);
            }
        }
        mode = links.mode();
        bestFirst = links.all().stream()
                .sorted(Comparator.comparingInt(link -> -link.priority()))
                .mapToInt(LinkConfig::number)
                .toArray();
        choose();
    }

    /** The links to use, one bit for each number; never 0. */
    public int chosen() {
        return chosen;
    }

    /** Whether frames take this link. */
    public boolean isChosen(final int link) {
        return (chosen & (1 << link)) != 0;
    }

    /** The health of a configured link. */
    public LinkHealth health(final int link) {
        return healths[link];
    }

    /** The number of the ping to send now on a configured link, or {@link LinkHealth#NO_PING}. */
    public long ping(final int link, final long nowNs) {
        final long ping = bestFirst.length == 1 ? LinkHealth.NO_PING : healths[link].ping(nowNs, isStandby(link));
        choose();
        return ping;
    }

    private boolean isStandby(final int link) {
        return !isChosen(link) && healths[Integer.numberOfTrailingZeros(chosen)].isCalm();
    }

    /** A ping was answered. Returns its round trip in ns; negative if the answer does not count. */
    public long onAnswer(final int link, final long ping, final long nowNs) {
        final long roundTripNs = healths[link] == null ? -1 : healths[link].onAnswer(ping, nowNs);
        choose();
        return roundTripNs;
    }

    /** The system has refused to send on a configured link. */
    public void onSendFailed(final int link, final long nowNs) {
        healths[link].doubt(nowNs);
        choose();
    }

    private void choose() {
        int all = 0;
        int usable = 0;

        boolean isAnyAnswering = false;
        for (final int link : bestFirst) {
            all |= 1 << link;
            if (healths[link].isUp() && (mode == LinkMode.ACTIVE || usable == 0)) {
                usable |= 1 << link;
            }

            isAnyAnswering |= healths[link].isAnswering();
        }
        chosen = usable == 0 ? all : usable;
        if (!isAnyAnswering) {
            for (final int link : bestFirst) {
                healths[link].excuse();
            }
        }
    }
}
