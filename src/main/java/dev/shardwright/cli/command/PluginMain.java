package dev.shardwright.cli.command;

import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Terminal;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Where the launcher of the kubectl plugin begins. Unlike the jar, it starts no operator if there is no command. */
public final class PluginMain {
    private PluginMain() {}

    public static void main(String... arguments) {
        // A command prints its own messages.
        Logger.getLogger("").setLevel(Level.OFF);
        System.exit(RootCommand.runPlugin(List.of(arguments), Computer.ofProcess(Terminal.ofProcess())));
    }
}
