package dev.shardwright.cli.command;

import dev.shardwright.cli.backup.BackupCommand;
import dev.shardwright.cli.backup.SnapshotsCommand;
import dev.shardwright.cli.change.HandOverCommand;
import dev.shardwright.cli.change.PauseCommand;
import dev.shardwright.cli.change.PromoteCommand;
import dev.shardwright.cli.change.ReplaceVolumeCommand;
import dev.shardwright.cli.change.RestartCommand;
import dev.shardwright.cli.change.ResumeCommand;
import dev.shardwright.cli.change.StartCommand;
import dev.shardwright.cli.change.StopCommand;
import dev.shardwright.cli.connection.ConnectCommand;
import dev.shardwright.cli.connection.EsCommand;
import dev.shardwright.cli.console.ConsoleCommand;
import dev.shardwright.cli.logs.LogsCommand;
import dev.shardwright.cli.preview.input.PreviewCommand;
import dev.shardwright.cli.report.ReportCommand;
import dev.shardwright.cli.restore.RestoreIndicesCommand;
import dev.shardwright.cli.sizing.PlanCommand;
import dev.shardwright.cli.status.StatusCommand;
import dev.shardwright.cli.status.VersionCommand;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.why.WhyCommand;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** All commands, in the order of the help. Only the one that runs is loaded, because that takes time. */
enum CommandName {
    STATUS(Section.LOOK, "Shows whether a cluster is healthy, its backup, its running work, and its nodes"),
    WHY(Section.LOOK, "Explains what blocks a resource, since when, and what to do"),
    LOGS(Section.LOOK, "Shows the log of the node in trouble, as time, level and message"),
    ES(Section.LOOK, "Sends one request to Elasticsearch, as the user elastic"),
    CONNECT(Section.LOOK, "Opens a cluster or Kibana on this computer, until you press Ctrl-C"),
    CONSOLE(Section.LOOK, "Shows all clusters, backups and restores in your browser"),
    REPORT(Section.LOOK, "Writes an archive for a bug report, without values of Secrets"),
    VERSION(Section.LOOK, "Shows the versions of the plugin and the operator, and whether the operator runs"),
    BACKUP(Section.BACKUPS, "Takes a snapshot now, as the schedule of the cluster would"),
    SNAPSHOTS(Section.BACKUPS, "Lists the snapshots in the storage of a SnapshotRepository, or of a cluster"),
    RESTORE(Section.BACKUPS, "Brings indices or data streams back from a snapshot"),
    HAND_OVER(
            Section.BACKUPS,
            "Ends all writes, and takes a last backup, so that the standby can take over without a loss"),
    PROMOTE(Section.BACKUPS, "Lets a standby take the newest backup, and serve clients"),
    RESTART(Section.CHANGE, "Restarts one node, or all one after the other, by the rules of the operator"),
    STOP(Section.CHANGE, "Stops all nodes of a cluster, and keeps their data"),
    START(Section.CHANGE, "Starts a stopped cluster with its data"),
    PAUSE(Section.CHANGE, "Keeps the operator from changing a resource. The nodes keep running"),
    RESUME(Section.CHANGE, "Ends a pause"),
    REPLACE_VOLUME(Section.CHANGE, "Moves the data of one node to the others, then gives it a new volume"),
    PREVIEW(Section.PREPARE, "Says whether manifests are valid, and which nodes they restart"),
    PLAN(Section.PREPARE, "Calculates the size of a cluster"),
    CONVERT(Section.PREPARE, "Translates manifests of ECK and of Helm charts"),
    TAKEOVER(Section.PREPARE, "Moves a running cluster to the operator");

    enum Section {
        LOOK("Look"),
        BACKUPS("Back up and restore"),
        CHANGE("Change"),
        PREPARE("Prepare and move");

        final String title;

        Section(String title) {
            this.title = title;
        }
    }

    private static final int HELP_WIDTH = 120;

    final Section section;
    final String summary;

    CommandName(Section section, String summary) {
        this.section = section;
        this.summary = summary;
    }

    static Optional<CommandName> of(String word) {
        return Stream.of(values())
                .filter(command -> command.word().equals(word))
                .findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The parser of the command, with the layout of the help that all have. */
    CommandLine parser(Computer computer) {
        CommandLine parser = new CommandLine(create(computer));
        CommandSpec.create().name("kubectl shardwright").addSubcommand(word(), parser.setCommandName(word()));
        parser.getCommandSpec()
                .usageMessage()
                // These four begin their description with their purpose.
                .header(section == Section.PREPARE ? new String[0] : new String[] {summary, ""})
                .descriptionHeading("%n")
                .optionListHeading("%nOptions:%n")
                .sortOptions(false)
                .longOptionsMaxWidth(30)
                .width(HELP_WIDTH);
        // As with kubectl, the last of two equal options counts.
        return parser.setExpandAtFiles(false).setOverwrittenOptionsAllowed(section != Section.PREPARE);
    }

    private Object create(Computer computer) {
        return switch (this) {
            case STATUS -> new StatusCommand(computer);
            case WHY -> new WhyCommand(computer);
            case LOGS -> new LogsCommand(computer);
            case ES -> new EsCommand(computer);
            case CONNECT -> new ConnectCommand(computer);
            case CONSOLE -> new ConsoleCommand(computer);
            case REPORT -> new ReportCommand(computer);
            case VERSION -> new VersionCommand(computer);
            case BACKUP -> new BackupCommand(computer);
            case SNAPSHOTS -> new SnapshotsCommand(computer);
            case RESTORE -> new RestoreIndicesCommand(computer);
            case HAND_OVER -> new HandOverCommand(computer);
            case PROMOTE -> new PromoteCommand(computer);
            case RESTART -> new RestartCommand(computer);
            case STOP -> new StopCommand(computer);
            case START -> new StartCommand(computer);
            case PAUSE -> new PauseCommand(computer);
            case RESUME -> new ResumeCommand(computer);
            case REPLACE_VOLUME -> new ReplaceVolumeCommand(computer);
            case PREVIEW -> new PreviewCommand(computer);
            case PLAN -> PlanCommand.spec(computer.terminal());
            case CONVERT -> new ConvertCommand(computer.terminal());
            case TAKEOVER -> new TakeoverCommand(computer);
        };
    }
}
