using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>The running or last scrub or resilver of a ZFS pool. <c>Text</c> is what ZFS says about it.</summary>
public sealed partial record PoolScan(bool IsResilver, bool IsRunning, string Text)
{
    [Unit(UnitKind.Percent)]
    public double? Percent { get; init; }

    /// <summary>ZFS's estimate, such as "01:20:05" or "2 days 03:00:00".</summary>
    public string? TimeLeft { get; init; }

    /// <summary>Returns null if the pool was never scanned.</summary>
    internal static PoolScan? Parse(string? scan)
    {
        if (string.IsNullOrWhiteSpace(scan) || scan.StartsWith("none", StringComparison.Ordinal))
        {
            return null;
        }

        var isRunning = scan.Contains(" in progress", StringComparison.Ordinal);
        var done = Done().Match(scan);
        var left = Left().Match(scan);
        return new(scan.StartsWith("resilver", StringComparison.Ordinal), isRunning, scan)
        {
            Percent = done.Success ? double.Parse(done.Groups["percent"].Value, CultureInfo.InvariantCulture) : null,
            TimeLeft = isRunning && left.Success ? left.Groups["time"].Value : null,
        };
    }

    /// <summary>Returns "scrub on 2026-12-27, no errors". ZFS reports the node's local time, without a time zone.</summary>
    internal string Describe()
    {
        var kind = IsResilver ? "resilver" : "scrub";
        if (IsRunning)
        {
            var done = Percent is { } percent ? $", {DisplayFormat.Percent(percent / 100)} done" : "";
            return $"{kind} in progress{done}{(TimeLeft is null ? "" : $", {TimeLeft} left")}";
        }

        var groups = Finished().Match(Text).Groups;
        var isFinished = DateTime.TryParseExact(
            groups["time"].Value,
            "MMM d HH:mm:ss yyyy",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AllowWhiteSpaces,
            out var time
        );
        if (!isFinished)
        {
            return Text;
        }

        var count = int.Parse(groups["errors"].Value, CultureInfo.InvariantCulture);
        var errors = count == 0 ? "no errors" : DisplayFormat.Pluralize(count, "error");
        var repaired = groups["repaired"].Value is "" or "0" or "0B" ? "" : $", repaired {groups["repaired"].Value}";
        return string.Create(CultureInfo.InvariantCulture, $"{kind} on {time:yyyy-MM-dd}, {errors}{repaired}");
    }

    [GeneratedRegex(
        @"(?:repaired (?<repaired>\S+)|resilvered \S+) in [^w]+with (?<errors>[0-9]{1,9}) errors on \w+ (?<time>.+)"
    )]
    private static partial Regex Finished();

    [GeneratedRegex(@"(?<percent>[0-9]{1,3}(?:\.[0-9]{1,4})?)% done")]
    private static partial Regex Done();

    [GeneratedRegex(@"(?:\b0 days )?(?<time>(?:[0-9]+ days )?[0-9:]{8}) to go")]
    private static partial Regex Left();
}
