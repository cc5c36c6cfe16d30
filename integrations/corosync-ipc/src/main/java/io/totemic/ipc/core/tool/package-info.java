/**
 * What the tools with Corosync's names print: arguments and the state of a node in, text and an exit status out.
 * Options, output and statuses are those of Corosync 3.1.
 */
package io.totemic.ipc.core.tool;
