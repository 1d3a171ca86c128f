package dev.shardwright.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that exists only for what an earlier release of the operator has stored or started. A reader who studies a
 * new installation can skip it. A whole class of this kind lies in a package named {@code legacy}.
 */
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface Legacy {
    /** The last release that makes this code necessary, by its name in docs/upgrade-notes.md. */
    String upTo();

    /** Whether new installations need the marked code too. A comment then says which case is for the earlier release. */
    boolean partly() default false;
}
