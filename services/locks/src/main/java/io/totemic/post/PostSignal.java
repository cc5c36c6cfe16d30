/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.calls.ServiceEnd;
import io.totemic.lock.Office;
import io.totemic.post.core.Frame;
import io.totemic.post.core.Outbox;
import io.totemic.protocol.group.GroupMember;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The messages of {@link PostActor}. */
sealed interface PostSignal {

    record Attach() implements PostSignal {}

    record Joined(Group<byte[]> group) implements PostSignal {}

    record Heard(GroupEvent<byte[]> event) implements PostSignal {}

    record Send(Outbox.Message message, BooleanSupplier hasGivenUp, BiConsumer<Frame.Outcome, byte[]> onEnded)
            implements PostSignal {}

    /** This node holds an office. {@code deliver} must not block. */
    record Serve(
            String name, Office office, Function<Frame.Letter, Parcel<?, ?>> deliver, CompletableFuture<Void> drained)
            implements PostSignal {}

    record TermOver(long term) implements PostSignal {}

    record Handled(long term, GroupMember sender, long number, Parcel<?, ?> parcel) implements PostSignal {}

    /** The ring has not accepted this frame. */
    record Unsent(Frame frame, String why) implements PostSignal {}

    record Tick() implements PostSignal {}

    /** Stop when no letter and no term is open. */
    record Close() implements PostSignal {}

    record End(ServiceEnd reason) implements PostSignal {}
}
