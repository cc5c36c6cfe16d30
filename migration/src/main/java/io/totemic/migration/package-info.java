/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Brings the files of earlier releases into the formats that a node reads. No other package knows an old format. Start
 * at {@link io.totemic.migration.Migration}. Internal.
 */
package io.totemic.migration;
