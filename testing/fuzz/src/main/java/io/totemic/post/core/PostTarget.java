/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post.core;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Messages to singletons and roles, and their answers. */
public final class PostTarget implements FuzzTarget {

    private static final GroupMember MEMBER = new GroupMember(NodeId.of(2), 7);

    @Override
    public boolean decode(final byte[] input) {
        final Optional<Frame> frame = PostCodec.decode(input);
        frame.ifPresent(read -> {
            final byte[] written = PostCodec.encode(read);
            Expect.that(
                    Arrays.equals(
                            written, PostCodec.encode(PostCodec.decode(written).orElseThrow())),
                    "a frame that is written again is the same");
            final GroupMember to = read instanceof Frame.Letter letter
                    ? letter.to()
                    : read instanceof Frame.Answer answer ? answer.to() : MEMBER;
            Expect.that(PostCodec.isForAnother(input, MEMBER) != to.equals(MEMBER), "only its addressee reads a frame");
        });
        return frame.isPresent();
    }

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        new Frame.Serving(1, "eu"),
                        new Frame.Closed(1, new TreeMap<>(Map.of(MEMBER, 5L))),
                        new Frame.Letter(MEMBER, 1, 5, true, "alice", new byte[] {1, 2}),
                        new Frame.Answer(MEMBER, 5, Frame.Outcome.DONE, new byte[] {3}))
                .map(PostCodec::encode)
                .toList();
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(16 * 1024, 500);
    }
}
