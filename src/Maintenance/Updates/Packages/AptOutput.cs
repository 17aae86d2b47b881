using System.Text.RegularExpressions;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.Updates;

/// <summary>Parses the output of apt-get and dpkg-query in the C locale.</summary>
internal static partial class AptOutput
{
    public static PendingUpgrade ParseSimulation(string output)
    {
        var lines = output.Split('\n');
        return new(
            [
                .. lines
                    .Select(l => StepPattern().Match(l))
                    .Where(m => m.Success)
                    .Select(m => new PackageStep(
                        m.Groups["name"].Value,
                        Value(m.Groups["old"]),
                        m.Groups["what"].Value != "Inst" ? null : Value(m.Groups["new"]),
                        m.Groups["from"].Value.Contains("Security", StringComparison.OrdinalIgnoreCase)
                    )),
            ],
            [
                .. lines
                    .SkipWhile(l => !l.Contains("kept back", StringComparison.Ordinal))
                    .Skip(1)
                    .TakeWhile(l => l.StartsWith(' '))
                    .SelectMany(l => l.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
            ]
        );

        static string? Value(Group group) => group.Success ? group.Value : null;
    }

    public static bool HasUnfinishedPackages(string simulation) =>
        simulation.Contains(" not fully installed or removed.", StringComparison.Ordinal);

    /// <summary>Returns the packages that are unpacked, half-installed, half-configured or waiting for triggers.</summary>
    public static IReadOnlyList<string> ParseUnfinishedPackages(string states) =>
        [.. UnfinishedPattern().Matches(states).Select(m => m.Groups["name"].Value)];

    /// <summary>Whether apt or dpkg gave up before it changed anything. A package's script can print the same error.</summary>
    public static bool IsLocked(CommandResult result)
    {
        var text = result.Output + result.Errors;
        return result.ExitCode is not 0
            && LockPattern().IsMatch(text)
            && !text.Contains("E: Sub-process", StringComparison.Ordinal);
    }

    public static string Tail(CommandResult result) => NodeShellService.Tail((result.Output + result.Errors).Trim());

    [GeneratedRegex(
        @"E: (?:Could not get lock|Unable to .{1,200}, is another process using it\?)|dpkg: error: .{1,100} (?:is|was) locked by another process"
    )]
    private static partial Regex LockPattern();

    [GeneratedRegex(
        @"\A(?<what>Inst|Remv|Purg) (?<name>[a-z0-9]\S*)(?: \[(?<old>[^\]]+)\])?(?: \((?<new>\S{1,200})(?<from>[^)]{0,400})\))?"
    )]
    private static partial Regex StepPattern();

    [GeneratedRegex(@"^[a-z](?:[UFHWt].|.R) (?<name>[a-z0-9][a-z0-9+.:-]{0,100})", RegexOptions.Multiline)]
    private static partial Regex UnfinishedPattern();
}
