package dev.shardwright.e2e.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a class an operator that no other test uses, so that it can kill it, change it or count its requests. The class can
 * have one watched namespace at a time. On the Kubernetes of a user, it gets the installed operator, and runs alone.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface OwnOperator {}
