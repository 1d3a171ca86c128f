package dev.shardwright.cli.terminal;

import picocli.CommandLine.Option;

/** The option with which a command shows its help. */
public final class HelpOption {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            order = Integer.MAX_VALUE,
            description = "show this help")
    boolean help;
}
