namespace Jarvis.Server.Cli;

/// <summary>A command of the <c>jarvis</c> program.</summary>
/// <param name="Name">The name as typed: one word, or two for a subcommand.</param>
/// <param name="Usage">The part of the usage line after the name.</param>
/// <param name="Description">A one-line description.</param>
/// <param name="Flags">
/// The options and their descriptions: <c>--switch</c>, <c>--value=</c> or <c>--optional [VALUE]</c>.
/// </param>
/// <param name="PositionalCount">The number of positional arguments.</param>
/// <param name="Run">Runs the command and returns the exit code.</param>
internal sealed record CommandDefinition(
    string Name,
    string Usage,
    string Description,
    IReadOnlyList<(string Flag, string Description)> Flags,
    int PositionalCount,
    Func<ParsedArguments, CancellationToken, Task<int>> Run
)
{
    public string Help =>
        $"Usage: jarvis {Name}{Usage}\n\n{Description}\n\n"
        + string.Concat(
            Flags
                .Append(("--config FILE", "a JSON configuration file; overrides JARVIS_CONFIG"))
                .Append(("--Key=VALUE", "a setting from docs/reference/configuration.md"))
                .Append(("-h, --help", "show this help"))
                .Select(f => $"  {f.Item1.TrimEnd('='), -30} {f.Item2}\n")
        );
}

/// <summary>The parsed command line.</summary>
/// <param name="Positionals">The positional arguments.</param>
/// <param name="Flags">The options, each with its value or an empty string.</param>
/// <param name="Settings">Configuration overrides, such as <c>--Server:Port=5080</c>.</param>
/// <param name="Console">The standard streams.</param>
internal sealed record ParsedArguments(
    IReadOnlyList<string> Positionals,
    IReadOnlyDictionary<string, string> Flags,
    string[] Settings,
    CommandConsole Console
);

/// <summary>The standard streams of a command.</summary>
/// <param name="Input">Returns standard input, or null if it is an interactive terminal.</param>
/// <param name="Output">Standard output.</param>
/// <param name="Error">Standard error.</param>
internal sealed record CommandConsole(Func<TextReader?> Input, TextWriter Output, TextWriter Error)
{
    /// <summary>How <c>doctor</c> connects to clusters.</summary>
    public DoctorClusterReader ClusterReader { get; init; } = DoctorClusterReader.Default;
}
