using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Runs the patterns of one scan and limits their time. A slow built-in entry is skipped for the rest of the scan, and a
/// slow custom entry is turned off. The limits are in real time, because they bound the use of a thread.
/// </summary>
internal sealed class PatternMatcher
{
    public const string TooSlowMessage =
        "the pattern is too slow, so the entry is not used. Remove nested repetition such as (a+)+ or (.*)*, and save the file again.";

    [Limit("Time for one pattern on one line, which is tried twice")]
    public static readonly TimeSpan MatchTimeout = TimeSpan.FromMilliseconds(200);

    [Limit("Time for one of your patterns on a log, beyond which the entry is turned off")]
    private static readonly TimeSpan CustomEntryBudget = TimeSpan.FromSeconds(1);

    [Limit("Time for all your patterns on a log, beyond which the slowest entry is turned off")]
    private static readonly TimeSpan CustomTotalBudget = TimeSpan.FromSeconds(3);

    private readonly Dictionary<CatalogEntry, TimeSpan> _customTimes = [];
    private readonly HashSet<CatalogEntry> _timedOut = [];
    private TimeSpan _customTotal;

    /// <summary>Whether the custom entries have used up their time, and are skipped.</summary>
    public bool IsExhausted => _customTotal > CustomTotalBudget;

    public Match? Match(CatalogEntry entry, LinePattern pattern, string line) =>
        pattern.CanMatch(line) ? Run(entry, pattern.Regex, line) : null;

    public Match? Run(CatalogEntry entry, Regex regex, string line)
    {
        if (entry.IsTooSlow || _timedOut.Contains(entry) || (entry.IsCustom && IsExhausted))
        {
            return null;
        }

        var startedAt = Stopwatch.GetTimestamp();
        var pausedBefore = GC.GetTotalPauseDuration();

        // A pause of the process can cause one timeout. A slow pattern causes two.
        var match = TryMatch(regex, line) ?? TryMatch(regex, line);
        if (match is null)
        {
            _timedOut.Add(entry);
        }

        if (entry.IsCustom)
        {
            var paused = GC.GetTotalPauseDuration() - pausedBefore;
            Charge(entry, Stopwatch.GetElapsedTime(startedAt) - paused, timedOut: match is null);
        }

        return match?.Success is true ? match : null;
    }

    private static Match? TryMatch(Regex regex, string line)
    {
        try
        {
            return regex.Match(line);
        }
        catch (RegexMatchTimeoutException)
        {
            return null;
        }
    }

    private void Charge(CatalogEntry entry, TimeSpan elapsed, bool timedOut)
    {
        _customTotal += elapsed;
        _customTimes[entry] = _customTimes.GetValueOrDefault(entry) + elapsed;
        if (timedOut || _customTimes[entry] > CustomEntryBudget)
        {
            entry.IsTooSlow = true;
        }
        else if (IsExhausted)
        {
            _customTimes.MaxBy(time => time.Value).Key.IsTooSlow = true;
        }
    }
}
