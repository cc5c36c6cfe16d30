/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSClosing;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.UniformFanOutShape;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Broadcast;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.GraphDSL;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.TLS;
import org.apache.pekko.util.ByteString;

/**
 * TLS for one connection. When the server ends an idle connection, this layer closes the socket right after the
 * {@code close_notify}. Pekko would wait for the client's answer, but the JDK's client gives none: it keeps the
 * connection in its pool while the socket is open, and its next request fails.
 */
final class TlsLayer {

    private TlsLayer() {}

    static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> of(
            final Supplier<SSLEngine> engines, final BooleanSupplier hasIdledOut) {
        final AtomicReference<SSLEngine> engine = new AtomicReference<>();
        final SharedKillSwitch endOfInput = KillSwitches.shared("totemic-tls-input");
        final Flow<ByteString, ByteString, NotUsed> outbound = Flow.<ByteString>create()
                .map(bytes -> {
                    if (hasIdledOut.getAsBoolean() && engine.get().isOutboundDone()) {
                        endOfInput.shutdown();
                    }
                    return bytes;
                });
        return TLS.create(
                        () -> {
                            engine.set(engines.get());
                            return engine.get();
                        },
                        TLSClosing.eagerClose())
                .atop(BidiFlow.fromFlows(outbound, withoutCancellation().via(endOfInput.flow())));
    }

    /** A cancelled input would close the socket before a slow client has read the end of its last response. */
    private static Flow<ByteString, ByteString, NotUsed> withoutCancellation() {
        return Flow.fromGraph(GraphDSL.create(builder -> {
            final UniformFanOutShape<ByteString, ByteString> fork = builder.add(Broadcast.create(2, false));
            builder.from(fork.out(1)).to(builder.add(Sink.ignore()));
            return FlowShape.of(fork.in(), fork.out(0));
        }));
    }
}
