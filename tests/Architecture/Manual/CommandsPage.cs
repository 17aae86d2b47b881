using Jarvis.Server.Cli;

namespace Jarvis.Architecture.Manual;

/// <summary>Generates the command reference from the help of the program and the scripts.</summary>
internal static class CommandsPage
{
    private const string Introduction = """
        # Commands
        <!-- examples: which command line options does Jarvis have -->

        These are the commands of the `jarvis` program, and the options of the scripts that start and install it.
        [Run a command](../guide/install.md#running-commands) as the user that runs the server. Every command also takes `--help`,
        `--config FILE`, and any [setting](configuration.md) as `--Key=VALUE`.

        Generated from the help texts by `make gen`. Do not edit.

        """;

    private static readonly (string Script, string Purpose)[] Scripts =
    [
        ("run.sh", "Builds and starts Jarvis [in a checkout](../guide/install.md#run-from-a-checkout)."),
        ("install.sh", "[Installs or upgrades Jarvis](../guide/install.md) on Proxmox VE or Debian."),
    ];

    public static string Render() =>
        Introduction
        + string.Concat(CliCommands.All.OrderBy(command => command.Name, StringComparer.Ordinal).Select(RenderCommand))
        + string.Concat(
            Scripts.Select(entry =>
                $"\n## {entry.Script}\n\n{entry.Purpose}\n\n```text\n{ReadUsage(entry.Script)}\n```\n"
            )
        );

    private static string RenderCommand(CommandDefinition command) =>
        $"\n## {command.Name}\n\n{command.Description} Usage: `jarvis {command.Name}{command.Usage}`\n"
        + Markdown.Table(
            "Option | Meaning",
            command.Flags.Select(flag =>
                new[] { $"`{flag.Flag.Replace("=", " VALUE", StringComparison.Ordinal)}`", flag.Description }
            )
        );

    /// <summary>Returns the here-document that starts with "Usage:". A single word in capitals ends it.</summary>
    private static string ReadUsage(string script) =>
        string.Join(
            '\n',
            Repository
                .Lines(script)
                .SkipWhile(line => !line.StartsWith("Usage:", StringComparison.Ordinal))
                .TakeWhile(line => line.Length == 0 || !line.All(char.IsAsciiLetterUpper))
        );
}
