/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.client.transport.Transport.Failed;
import io.totemic.client.transport.Transport.Failure;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Call;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** One batch on its way to a server. It gets exactly one response, at its timeout if need be. Part of the loop. */
final class Exchange {
    private final Consumer<Response> onResponse;
    private final Runnable cancelTimer;
    private final Runnable abort;
    private boolean isOver;

    Exchange(
            final Loop loop,
            final Transport.Line line,
            final List<Call> calls,
            final Duration timeout,
            final Consumer<Response> onResponse) {
        this.onResponse = onResponse;
        cancelTimer = loop.after(timeout, () -> giveUp(silenceOf(line, timeout)));
        abort = line.send(calls, response -> loop.run(() -> end(response)));
    }

    private static String silenceOf(final Transport.Line line, final Duration timeout) {
        return line.hindrance().orElse("there was no answer within " + timeout.toMillis() + " ms");
    }

    boolean isOver() {
        return isOver;
    }

    void giveUp(final String why) {
        if (!isOver) {
            abort.run();
            end(new Failed(Failure.UNKNOWN, why));
        }
    }

    private void end(final Response response) {
        if (!isOver) {
            isOver = true;
            cancelTimer.run();
            onResponse.accept(response);
        }
    }
}
