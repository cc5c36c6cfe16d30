/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import java.util.List;

/** Messages between nodes that reload their configuration files. */
public final class ReloadMessageTarget implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        final ReloadMessage message = ReloadCodec.decode(input);
        if (message == null) {
            return false;
        }
        Expect.that(
                message.equals(ReloadCodec.decode(ReloadCodec.encode(message))),
                "a message that is written again is the same");
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(
                ReloadCodec.encode(new ReloadMessage.Request(7, "")),
                ReloadCodec.encode(new ReloadMessage.Request(7, "nodelist")),
                ReloadCodec.encode(new ReloadMessage.Last(ReloadId.NONE)),
                ReloadCodec.encode(new ReloadMessage.Report(ReloadId.NONE, "line 3: wrong", "")),
                ReloadCodec.encode(new ReloadMessage.Report(ReloadId.NONE, "", "totem.token: 1000")));
    }

    @Override
    public int longestInputBytes() {
        return 1024;
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(4 * 1024, 32);
    }
}
