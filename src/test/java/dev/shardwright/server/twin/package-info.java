/** An application sends the same requests to two equal indices, while copyFrom replaces one of them. */
package dev.shardwright.server.twin;
