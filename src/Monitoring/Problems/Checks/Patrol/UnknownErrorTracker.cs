using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Journal lines that report an error that is not in the catalog, and differ only in their numbers.</summary>
internal sealed partial record UnknownError(string Signature, string Line, int Count)
{
    private const int MaxPerRead = 20;

    public static List<UnknownError> Group(IEnumerable<string> lines) =>
        [
            .. lines
                .GroupBy(line => Number().Replace(line, "#"), StringComparer.Ordinal)
                .OrderByDescending(group => group.Count())
                .Take(MaxPerRead)
                .Select(group => new UnknownError(LogText.Show(group.Key), LogText.Show(group.First()), group.Count())),
        ];

    [GeneratedRegex("[0-9][0-9a-fA-Fx]*")]
    private static partial Regex Number();
}

/// <summary>An unknown error of a node, and in how many reads of the journal it appeared.</summary>
internal sealed record RepeatedError(string Node, UnknownError Error, int Reads, DateTimeOffset FirstSeenAt);

/// <summary>Counts the unknown errors of each cluster for a day, in bounded memory.</summary>
internal sealed class UnknownErrorTracker(TimeProvider time)
{
    private const int MaxErrors = 200;

    [Limit("Occurrences of an unknown journal error in a day that start an investigation")]
    private const int MinCount = 10;

    /// <summary>A single burst, as during a boot, is not a repeated error.</summary>
    private const int MinReads = 3;

    private static readonly TimeSpan Retention = TimeSpan.FromDays(1);

    private readonly ConditionalWeakTable<LiveCluster, Dictionary<(string, string), RepeatedError>> _clusters = [];
    private readonly Lock _lock = new();

    public void Add(LiveCluster cluster, string node, IEnumerable<UnknownError> errors)
    {
        lock (_lock)
        {
            var now = time.GetUtcNow();
            var known = _clusters.GetOrCreateValue(cluster);
            foreach (var error in errors)
            {
                var key = (node, error.Signature);
                known[key] =
                    known.TryGetValue(key, out var earlier) && now - earlier.FirstSeenAt < Retention
                        ? new(
                            node,
                            error with
                            {
                                Count = error.Count + earlier.Error.Count,
                            },
                            earlier.Reads + 1,
                            earlier.FirstSeenAt
                        )
                        : new(node, error, 1, now);
            }

            var byValue = known
                .OrderByDescending(e => now - e.Value.FirstSeenAt < Retention)
                .ThenByDescending(e => e.Value.Reads)
                .ThenByDescending(e => e.Value.FirstSeenAt);
            foreach (var (key, _) in byValue.Skip(MaxErrors).ToList())
            {
                known.Remove(key);
            }
        }
    }

    /// <summary>Returns the errors that keep recurring, the most frequent first.</summary>
    public List<RepeatedError> ListRepeated(LiveCluster cluster)
    {
        lock (_lock)
        {
            return
            [
                .. _clusters
                    .GetOrCreateValue(cluster)
                    .Values.Where(e => e.Reads >= MinReads && e.Error.Count >= MinCount)
                    .Where(e => time.GetUtcNow() - e.FirstSeenAt < Retention)
                    .OrderByDescending(e => e.Error.Count),
            ];
        }
    }
}
