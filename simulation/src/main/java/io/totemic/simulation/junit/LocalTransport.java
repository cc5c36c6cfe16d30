/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.client.transport.RealTimeTransport;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Call;
import io.totemic.gateway.Gateway;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Carries the calls of a client to nodes in the same JVM, without HTTP. */
final class LocalTransport extends RealTimeTransport {
    private final List<Integer> nodes;
    private final IntFunction<Optional<Gateway>> gateways;

    /** {@code gateways} gives nothing for a node that is not running. */
    LocalTransport(final List<Integer> nodes, final IntFunction<Optional<Gateway>> gateways) {
        this.nodes = nodes;
        this.gateways = gateways;
    }

    @Override
    public List<String> servers() {
        return nodes.stream().map(node -> "node " + node).toList();
    }

    @Override
    public Runnable send(final int server, final List<Call> calls, final Consumer<Transport.Response> onResponse) {
        final Consumer<Transport.Response> respond = response -> schedule(0, () -> onResponse.accept(response));
        gateways.apply(nodes.get(server))
                .ifPresentOrElse(
                        gateway -> gateway.call(calls)
                                .thenApply(Transport.Answered::new)
                                .thenAccept(respond),
                        () -> respond.accept(new Transport.Failed(Transport.Failure.UNREACHABLE, "it is not running")));
        return () -> {};
    }

    @Override
    public void close() {}
}
