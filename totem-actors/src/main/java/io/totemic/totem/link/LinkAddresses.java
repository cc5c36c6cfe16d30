/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The addresses of one node.
 *
 * @param byLink host names or address literals, indexed by link; an empty string where the node has none
 */
public record LinkAddresses(List<String> byLink) {
    public LinkAddresses {
        byLink = List.copyOf(byLink);
    }

    /** A node that is on one link only. */
    public static LinkAddresses of(final int link, final String address) {
        return new LinkAddresses(List.of()).with(link, address);
    }

    /** The address on a link; empty if there is none. */
    public String on(final int link) {
        return link < byLink.size() ? byLink.get(link) : "";
    }

    /** A copy with this address on a link. */
    public LinkAddresses with(final int link, final String address) {
        return new LinkAddresses(IntStream.range(0, Math.max(byLink.size(), link + 1))
                .mapToObj(each -> each == link ? address : on(each))
                .toList());
    }
}
