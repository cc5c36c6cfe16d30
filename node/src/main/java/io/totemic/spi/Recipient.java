/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.map.data.Message;
import io.totemic.map.data.Serial;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An open queue or topic, as it takes the messages that transactions have committed. Safe from any thread. */
public interface Recipient extends OpenState {

    /**
     * What lets a recipient take each message once, and in order.
     *
     * @param source the name of the map
     * @param after the message is taken only after this one; {@link Serial#NONE} if all earlier ones are known to be
     */
    record Postmark(String source, Serial after, Serial serial) {}

    /**
     * Completes with nothing once the recipient has confirmed the message, now or earlier; otherwise with the obstacle.
     * That happens on its actor, and never if that has stopped.
     */
    CompletableFuture<Optional<String>> receive(Postmark postmark, Message message);
}
