/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Child processes: a node with a member of a group, which takes commands ({@code MemberCommand}), and an application
 * with a replicated counter, a singleton and a lock ({@code CountingMemberCommand}).
 */
package io.totemic.systemtests.member;
