package dev.shardwright.base.util;

import java.util.List;
import java.util.stream.Stream;

/** Reads a list that is written as one text with commas. */
public final class CommaList {
    private CommaList() {}

    /** The entries without the space around them. Empty ones are left out. */
    public static List<String> entries(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }
}
