package dev.shardwright.api.lifecycle;

/** The moment from which the age of an index counts. */
public enum AgeSource {
    /** From the end of the hour, day, week, month or year in its name. */
    Name,
    /** The age counts from the creation of the index. */
    Creation,
    /** The age counts from the date of the newest document in the index. */
    LastWrite
}
