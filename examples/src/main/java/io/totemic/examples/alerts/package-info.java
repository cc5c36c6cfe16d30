/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** A topic of alerts, which a node that starts late catches up with. */
package io.totemic.examples.alerts;
