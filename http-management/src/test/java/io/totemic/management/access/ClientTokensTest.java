/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Call;
import io.totemic.gateway.Rights;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientTokensTest {
    private static final String TOKEN = "a-token-for-billing";
    private static final String PLAIN = "a-token-without-limits";

    @Test
    void shouldReadLimitsAsEditorsSaveThem() {
        final ClientTokens tokens = ClientTokens.parse("# the teams\r\n\r\n  " + TOKEN
                + "\twrite=billing/  name=billing read=geteilt/ä read=* states=20 # since May\r\n" + PLAIN + " \r"
                + PLAIN);

        final var grants = List.of(
                new Call.Access(true, "billing/"), new Call.Access(false, "geteilt/ä"), new Call.Access(false, ""));
        assertThat(tokens.mistakes()).isEmpty();
        assertThat(tokens.rightsByToken())
                .isEqualTo(Map.of(TOKEN, new Rights("billing", grants, 20), PLAIN, Rights.PLAIN));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            name=billing                              | needs read= or write=
            write=billing/                            | needs name=
            name=billing write=                       | one prefix
            name=billing write=billing/*              | one prefix
            name=billing write=billing/,shop/         | one prefix
            name=billing write="billing/"             | one prefix
            name=billing wirte=billing/               | must begin with
            name=billing write = billing/             | must begin with
            name=billing write=a name=shop            | name= once
            name=billing write=a states=-1            | with a number
            name=billing write=a states=99999999999   | with a number
            another-token-on-this-line                | must begin with
            """)
    void shouldAdmitNobodyByAMistakenLineAndKeepTheOthers(final String limits, final String hint) {
        final ClientTokens tokens = ClientTokens.parse(PLAIN + "\n" + TOKEN + " " + limits);

        assertThat(tokens.rightsByToken()).containsOnlyKeys(PLAIN);
        assertThat(tokens.mistakes())
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .contains(hint)
                .doesNotContain("-token-");
    }

    /** Whoever adds limits in a new line and forgets the old one must not leave the token with all rights. */
    @ParameterizedTest
    @ValueSource(strings = {"name=billing write=billing/", "name=billing wirte=billing/"})
    void shouldNotAdmitATokenThatHasTwoMeanings(final String limits) {
        assertThat(ClientTokens.parse(TOKEN + "\n" + TOKEN + " " + limits).rightsByToken())
                .isEmpty();
        assertThat(ClientTokens.parse(TOKEN + " " + limits + "\n" + TOKEN).rightsByToken())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {" name=billing write=billing/\n    read=shared/config/", "\nname=billing write=billing/"})
    void shouldAdmitNobodyByALineThatWasWrapped(final String rest) {
        final ClientTokens tokens = ClientTokens.parse(TOKEN + rest + "\n" + PLAIN);

        assertThat(tokens.rightsByToken()).containsOnlyKeys(PLAIN);
        assertThat(tokens.mistakes()).containsExactly("line 2: limits must stand on the same line as their token");
    }

    @Test
    void shouldComplainOfAFileWithoutAToken() {
        assertThat(ClientTokens.parse("# nobody\n").mistakes()).containsExactly("it has no token");
    }
}
