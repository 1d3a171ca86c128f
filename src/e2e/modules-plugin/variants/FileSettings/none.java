package dev.shardwright.e2e.modules;

/** For versions without file settings, such as 7.17. */
public final class FileSettings {}
