/** The controller of Restore. Begin at {@link Purpose}, which chooses one of the three workflows. */
package dev.shardwright.snapshot.restore.controller;
