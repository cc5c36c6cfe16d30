/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What has happened on a node recently: changes of the ring and of quorum, pauses, clients that came and went.
 *
 * <p>Entry class: {@link io.totemic.journal.NodeJournal}. It is kept in memory, for operators who look at the node and
 * for programs that notify them.
 */
package io.totemic.journal;
