package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.terminal.InvisibleCharacter;
import dev.shardwright.cli.terminal.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** A small YAML file of the user. Values stay as they are written, and each problem names its line. */
record YamlFile(String name, String text) {
    private static final int MOST_MEGABYTES = 1;
    private static final int DEEPEST = 20;
    private static final int LONGEST_PROBLEM = 300;

    static YamlFile read(String name) {
        return new YamlFile(name, TextFile.read(name, MOST_MEGABYTES).text());
    }

    /**
     * The only document; empty if the file has nothing but comments. Merge keys are not resolved: the library never ends
     * if a mapping merges itself.
     */
    Optional<Node> document() {
        LoaderOptions options = new LoaderOptions();
        options.setNestingDepthLimit(DEEPEST);
        List<Node> documents = new ArrayList<>();
        LastLine parser = new LastLine(text, options);
        try {
            Composer composer = new Composer(parser, new Resolver(), options);
            while (composer.checkNode()) {
                documents.add(composer.getNode());
            }
        } catch (MarkedYAMLException e) {
            throw notYaml(e);
        } catch (ReaderException e) {
            throw problem(
                    (int) text.substring(0, text.indexOf(e.getCodePoint()) + 1)
                            .lines()
                            .count(),
                    "a control character is not YAML: remove it");
        } catch (YAMLException e) {
            boolean tooDeep = e.getMessage().contains("Nesting Depth");
            throw problem(
                    parser.line,
                    tooDeep ? "lists or fields are nested too deeply: remove the brackets" : e.getMessage());
        }
        documents.removeIf(document -> document.getTag().equals(Tag.NULL));
        if (documents.size() > 1) {
            throw problem(documents.get(1), "a second document begins: remove it, or the line --- before it");
        }
        return documents.stream().findFirst();
    }

    private InvalidInputException notYaml(MarkedYAMLException error) {
        int line = error.getProblemMark().getLine() + 1;
        return problem(
                line,
                error.getProblem().contains("(TAB)")
                        ? "a tab is not YAML here: use spaces"
                        : "this is not YAML: " + error.getProblem());
    }

    InvalidInputException problem(Node at, String what) {
        return problem(at.getStartMark().getLine() + 1, what);
    }

    /** An invisible character is the likely cause of any problem, and the parser can notice it lines later. */
    private InvalidInputException problem(int line, String what) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Optional<String> invisible = InvisibleCharacter.in(lines.get(i).replaceFirst("(^|[ \t])#.*", ""));
            if (invisible.isPresent()) {
                return at(i + 1, invisible.get());
            }
        }
        return at(line, what);
    }

    private InvalidInputException at(int line, String what) {
        String shown = what.length() <= LONGEST_PROBLEM ? what : what.substring(0, LONGEST_PROBLEM) + "...";
        return new InvalidInputException(name + ": line " + line + ": " + shown);
    }

    /** Records how far the file was read: the errors for the limits of the library have no place. */
    private static final class LastLine extends ParserImpl {
        private int line = 1;

        LastLine(String text, LoaderOptions options) {
            super(new StreamReader(text), options);
        }

        @Override
        public Event getEvent() {
            Event event = super.getEvent();
            line = event.getStartMark().getLine() + 1;
            return event;
        }
    }
}
