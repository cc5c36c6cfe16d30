/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** What queues and topics share. */
package io.totemic.messaging;
