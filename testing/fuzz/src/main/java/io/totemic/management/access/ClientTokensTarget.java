/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The file with the tokens for clients. A token has all rights only if a line has nothing else. */
public final class ClientTokensTarget implements FuzzTarget {
    @Override
    public boolean decode(final byte[] input) {
        final String text = SavedText.decode(input);
        final ClientTokens tokens = ClientTokens.parse(text);
        // Once for all tokens, or this check itself would break the bound.
        final Set<String> lines = text.lines()
                .map(line -> (line.indexOf('#') < 0 ? line : line.substring(0, line.indexOf('#'))).strip())
                .collect(Collectors.toSet());
        tokens.rightsByToken()
                .forEach((token, rights) -> Expect.that(
                        !rights.name().isEmpty() || lines.contains(token),
                        "a token without a name stands alone on a line"));
        if (tokens.mistakes().isEmpty()) {
            Expect.that(
                    tokens.rightsByToken().containsKey(TokenLine.firstIn(text)),
                    "a client with a copy of the node's file is admitted");
        }
        return tokens.mistakes().isEmpty();
    }

    @Override
    public List<byte[]> seeds() {
        return List.of("""
                # the teams
                a-token-without-limits
                a-token-for-billing name=billing write=billing/ read=* states=20 # a comment
                """.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(64 * 1024, 4_000);
    }
}
