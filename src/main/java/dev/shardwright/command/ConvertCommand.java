package dev.shardwright.command;

import dev.shardwright.capacity.InvalidInputException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The command {@code convert}. */
@Command(name = "convert", mixinStandardHelpOptions = true, description = "Converts manifests.")
final class ConvertCommand implements Callable<Integer> {
    ConvertCommand(Terminal terminal) {}

    @Override
    public Integer call() {
        throw new InvalidInputException("no source is supported yet");
    }
}
