/** Kubeconfigs for the API server of the tests, and tests of how commands log in with them. */
package dev.shardwright.apiserver.login;
