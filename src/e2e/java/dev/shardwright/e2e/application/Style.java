package dev.shardwright.e2e.application;

/** How the application is written. */
public enum Style {
    /** It uses generated IDs and a scroll, and repeats nothing. */
    Plain,
    /** It follows docs/applications.md. */
    Advised
}
