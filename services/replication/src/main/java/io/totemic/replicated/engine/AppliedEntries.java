/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.StateMachine.Applied;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.RepeatableMachine.Result;
import io.totemic.replicated.engine.core.Version;
import io.totemic.spi.AppliedEntry;
import java.util.Optional;

/** Tells the test kit of entries in the terms of the machine that a {@link RepeatableMachine} wraps. */
final class AppliedEntries {

    private AppliedEntries() {}

    /** {@code command} and {@code sender} are null for a round. */
    @SuppressWarnings("ReferenceEquality") // a command that is repeated or refused leaves the same object
    static AppliedEntry of(
            final Version version,
            final boolean isCertain,
            final Object before,
            final Object command,
            final GroupMember sender,
            final Applied<?, ?> applied) {
        final Object whole = applied.state();
        if (!(before instanceof Remembered<?, ?> old && whole instanceof Remembered<?, ?> next)) {
            return new AppliedEntry(
                    version, isCertain, whole, before, whole, command, applied.result(), sender, _ -> Optional.empty());
        }
        final Numbered<?> executed = old != next && command instanceof Numbered<?> numbered ? numbered : null;
        return new AppliedEntry(
                version,
                isCertain,
                whole,
                old.state(),
                next.state(),
                executed == null ? null : executed.command(),
                applied.result() instanceof Result<?> result ? result.answer() : null,
                executed != null && executed.guest() instanceof GuestCommand.Send send
                        ? old.guests().byKey().get(send.key()).member()
                        : sender,
                member -> next.guests().find(member).or(() -> old.guests().find(member)));
    }
}
