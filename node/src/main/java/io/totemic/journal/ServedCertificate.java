/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.annotation.InternalApi;
import java.time.Instant;
import java.util.List;

/**
 * The certificate with which a node serves HTTPS.
 *
 * @param expiry when the first certificate of its chain expires
 * @param isExpiring whether that is soon or has happened
 * @param warnings sentences for the operator
 */
@InternalApi
public record ServedCertificate(Instant expiry, boolean isExpiring, List<String> warnings) {}
