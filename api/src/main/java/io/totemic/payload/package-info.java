/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What Jackson needs so that values come back as they were, and equal keys have equal bytes. Start at {@link
 * io.totemic.payload.Mappers}. Internal.
 */
package io.totemic.payload;
