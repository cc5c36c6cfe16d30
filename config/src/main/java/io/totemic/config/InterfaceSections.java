/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The sections totem.interface, one for each link, and the keys of totem about links. Source: corosync.conf(5). */
final class InterfaceSections {
    private static final int SHORT_TIMEOUT_MS = 50;
    private static final String PATH = "totem.interface";

    private final SectionValues totem;
    private final SortedMap<Integer, SectionValues> links = new TreeMap<>();

    /** Sections of other links than {@code numbers} are validated, but have no effect. */
    InterfaceSections(
            final Findings findings,
            final SectionValues totem,
            final List<ConfSection> sections,
            final List<Integer> numbers) {
        this.totem = totem;
        final List<ConfSection> unused = new ArrayList<>(sections);
        for (final int number : numbers) {
            final List<ConfSection> own = sections.stream()
                    .filter(section -> linkOf(section).equals(Integer.toString(number)))
                    .toList();
            unused.removeAll(own);
            links.put(number, SectionValues.of(findings, PATH, own));
        }
        for (final ConfSection section : unused) {
            SectionValues.of(findings, PATH, List.of(section));
            findings.notice(
                    section.line(), PATH, "the section has no effect: not all nodes have an address on its link");
        }
    }

    /** The number of the link that a section describes, as it is written but without leading zeros. */
    static String linkOf(final ConfSection section) {
        return section.last("linknumber", "ringnumber").orElse("0").replaceFirst("^[+]?0*(?=[0-9])", "");
    }

    /** Values of the lowest link. */
    SectionValues first() {
        return links.get(links.firstKey());
    }

    /** The UDP port of a link, for each node that names none. */
    int portOf(final int number) {
        final SectionValues link = links.get(number);
        return link.integer("mcastport") + (link.isSet("mcastport") ? 0 : number);
    }

    /** Adds notices for what does not do what it says. */
    void check() {
        for (final SectionValues link : links.values()) {
            if (link.isSet("ringnumber")) {
                link.notice("ringnumber", "is the old name of linknumber");
            }
        }
        if (links.size() == 1) {
            for (final SectionValues section : List.of(totem, first())) {
                section.writtenKeys().stream()
                        .filter(key -> key.matches("link_mode|(rrp|knet)_.*"))
                        .forEach(key -> section.notice(key, "has no effect: there is only one link"));
            }
            return;
        }
        if (!List.of("passive", "active").contains(totem.text(modeKey()))) {
            totem.notice(modeKey(), "is " + Place.shown(totem.text(modeKey())) + ", which is treated as passive");
        }
        links.values().stream()
                .filter(link -> link.isSet("knet_ping_timeout") && link.number("knet_ping_timeout") < SHORT_TIMEOUT_MS)
                .forEach(link ->
                        link.notice("knet_ping_timeout", "is in ms, and so short that a good link may stay down"));
        if (totem.isSet("link_mode") && totem.isSet("rrp_mode")) {
            totem.notice("rrp_mode", "has no effect: link_mode is set");
        }
    }

    private String modeKey() {
        return totem.isSet("rrp_mode") && !totem.isSet("link_mode") ? "rrp_mode" : "link_mode";
    }

    /** Creates the settings. Must be called only if there are no problems. */
    LinksConfig build(final int tokenMs) {
        final List<LinkConfig> built = new ArrayList<>();
        links.forEach((number, link) -> built.add(new LinkConfig(
                number,
                portOf(number),
                link.integer("knet_link_priority"),
                clamp(intervalMs(link, tokenMs)),
                clamp(timeoutMs(link, tokenMs)),
                clamp(link.number("knet_ping_precision")),
                clamp(link.number("knet_pong_count")),
                clamp(totem.number("rrp_problem_count_timeout")))));
        return new LinksConfig(totem.text(modeKey()).equals("active") ? LinkMode.ACTIVE : LinkMode.PASSIVE, built);
    }

    private long intervalMs(final SectionValues link, final int tokenMs) {
        if (link.isSet("knet_ping_interval")) {
            return link.number("knet_ping_interval");
        }
        return totem.isSet("rrp_autorecovery_check_timeout")
                ? totem.number("rrp_autorecovery_check_timeout")
                : tokenMs / (2 * link.number("knet_pong_count"));
    }

    private long timeoutMs(final SectionValues link, final int tokenMs) {
        if (link.isSet("knet_ping_timeout")) {
            return link.number("knet_ping_timeout");
        }
        return totem.isSet("rrp_problem_count_threshold") || totem.isSet("rrp_token_expired_timeout")
                ? clamp(totem.number("rrp_problem_count_threshold")) * totem.number("rrp_token_expired_timeout")
                : tokenMs / link.number("knet_pong_count");
    }

    private static int clamp(final long value) {
        return (int) Math.max(1, Math.min(value, Integer.MAX_VALUE));
    }
}
