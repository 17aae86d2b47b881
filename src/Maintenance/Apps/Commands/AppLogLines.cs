using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Apps;

/// <summary>Finds the line of an app's log that says why it failed. For a service, the last lines are systemd's own.</summary>
internal static partial class AppLogLines
{
    /// <summary>An earlier error may be from a run that the app survived.</summary>
    private const int MaxOwnLines = 10;

    /// <summary>Returns the app's last error, or else its last line. Null if the log has only lines of systemd.</summary>
    public static string? FindLastError(IReadOnlyList<string> log)
    {
        var own = log.Where(line => !IsFromSystemd(line) && line.Trim().Length > 0).TakeLast(MaxOwnLines).ToList();
        return own.FindLast(Fatal().IsMatch) ?? own.FindLast(Error().IsMatch) ?? own.LastOrDefault();
    }

    /// <summary>Returns a line without the time, host and process that the journal puts before it.</summary>
    public static string RemovePrefix(string line) => Prefix().Replace(line, "");

    private static bool IsFromSystemd(string line) =>
        line.Contains(" systemd[1]: ", StringComparison.Ordinal)
        || line.StartsWith("systemd[1]: ", StringComparison.Ordinal);

    [GeneratedRegex(@"\b(?:emerg|fatal|panic|crit|critical)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Fatal();

    [GeneratedRegex(
        @"error|exception|\b(?:cannot|can't|unable|denied|refused|invalid|unknown|no such|could not)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Error();

    [GeneratedRegex(@"^\d{4}-\d\d-\d\dT\S+ (?:\S+ [^\s\[]+\[\d+\]: )?")]
    private static partial Regex Prefix();
}
