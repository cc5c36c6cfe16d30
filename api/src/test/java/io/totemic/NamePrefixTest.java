/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamePrefixTest {

    @ParameterizedTest
    @CsvSource({
        "billing/, mails, billing/mails",
        "billing, mails, billing/mails",
        "billing-, mails, billing-mails",
        "billing/, billing/mails, billing/mails",
        "billing, billing-repeated-jobs, billing/billing-repeated-jobs",
        "billing/, /locks/order, billing//locks/order",
        "billing/, ../common/rates, common/rates",
        "'', ../common/rates, ../common/rates"
    })
    void shouldResolveAName(final String prefix, final String name, final String inCluster) {
        assertThat(NamePrefix.of(prefix).resolve(name)).isEqualTo(inCluster);
    }

    @Test
    void shouldRefuseAPrefixThatNoTokenCanHave() {
        assertThatThrownBy(() -> NamePrefix.of("my team/")).hasMessageContaining("must have no blank");
    }
}
