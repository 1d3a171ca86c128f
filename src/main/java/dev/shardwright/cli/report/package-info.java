/**
 * The command report.
 *
 * <p>Begin at {@link ReportCommand}. {@link ReportedFields} decides which values are in a report.
 */
package dev.shardwright.cli.report;
