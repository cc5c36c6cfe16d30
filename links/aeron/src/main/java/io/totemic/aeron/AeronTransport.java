/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.protocol.codec.Framing;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.PortTakenException;
import io.totemic.totem.link.Transport;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Aeron over UDP, with a shell that sends the last will. */
public final class AeronTransport implements Transport {
    private final AeronLinks aeron;
    private final Links links;
    private final LastWill will;
    private final WillKeeper keeper;
    private volatile Consumer<Boolean> onKept = isKept -> {};

    /**
     * Opens the port. Blocks.
     *
     * @param around returns the links that the node will use, given the real ones
     * @param random unpredictable bits
     * @throws PortTakenException if the port is in use
     */
    public AeronTransport(
            final AeronLinkSettings settings, final UnaryOperator<Links> around, final LongSupplier random) {
        aeron = new AeronLinks(settings);
        links = around.apply(aeron);
        will = LastWill.draw(settings.self(), random);
        keeper = new WillKeeper(will, isKept -> onKept.accept(isKept));
        onState(state -> {});
    }

    @Override
    public Links links() {
        return links;
    }

    @Override
    public LastWill will() {
        return will;
    }

    @Override
    public Framing framing(final long clusterId, final int longestFrameBytes, final Optional<KeyRing> keys) {
        aeron.identify(clusterId, keys);
        return Transport.super.framing(clusterId, longestFrameBytes, keys);
    }

    @Override
    public void onState(final Consumer<LinkState> listener) {
        aeron.onState(listener.andThen(state -> keeper.change(
                state.links().stream().flatMap(link -> link.target().stream()).toList())));
    }

    @Override
    public Runnable depositWill(final Consumer<Boolean> newOnKept) {
        onKept = newOnKept;
        keeper.start(WillKeeper.SHELLS);
        return keeper::dismiss;
    }
}
