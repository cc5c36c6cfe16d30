/**
 * The program that is started for each call of a tool with Corosync's name. Uses only the JDK, so that it starts fast.
 */
package io.totemic.ipc.tool;
