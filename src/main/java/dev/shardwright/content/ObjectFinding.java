package dev.shardwright.content;

import dev.shardwright.api.content.ContentReason;

/** A problem of an object, or a warning about it. */
record ObjectFinding(ObjectId id, ContentReason reason, String message) {}
