using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;

namespace Jarvis.Monitoring.Problems;

/// <summary>What the lines that are new since the previous read contain. The lines themselves are not kept.</summary>
/// <param name="ReadAt">When the journal was requested.</param>
/// <param name="LineHashes">Counts the lines that the next read may return again, by hash.</param>
/// <param name="Known">The matches in the catalog that have a severity.</param>
/// <param name="Unknown">The errors that the catalog does not have.</param>
internal sealed record JournalDigest(
    DateTimeOffset ReadAt,
    IReadOnlyDictionary<int, int> LineHashes,
    IReadOnlyList<ErrorExplanation> Known,
    IReadOnlyList<UnknownError> Unknown
)
{
    private const int FallbackLines = 2_000;
    private const int MaxRememberedLines = 50_000;

    [Limit("Period of a node's journal that is searched after a start of Jarvis")]
    private static readonly TimeSpan FirstPeriod = TimeSpan.FromHours(1);

    [Limit("Period of a node's journal that is searched after the node was unreachable")]
    private static readonly TimeSpan MaxPeriod = TimeSpan.FromHours(24);

    /// <summary>Reads overlap, so that no line is missed if the node's clock differs.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    /// <summary>Reads the new lines of a node's journal with one call.</summary>
    public static async Task<JournalDigest> ReadAsync(
        ProxmoxClient client,
        ErrorCatalog catalog,
        string node,
        JournalDigest? previous,
        DateTimeOffset now
    )
    {
        var period = previous is null ? FirstPeriod : now - previous.ReadAt + ClockTolerance;
        var since = now - TimeSpan.FromTicks(Math.Clamp(period.Ticks, ClockTolerance.Ticks, MaxPeriod.Ticks));
        var part = await JournalReader.ReadPeriodOrLatestAsync(
            client,
            new(node, since, now + ClockTolerance),
            FallbackLines
        );
        return Create(part.Entries, catalog, previous, now);
    }

    public static JournalDigest Create(
        IEnumerable<JournalEntry> entries,
        ErrorCatalog catalog,
        JournalDigest? previous,
        DateTimeOffset now
    )
    {
        var lines = entries.Select(entry => entry.OriginalText).ToList();
        var newLines = SelectNew(lines, previous).Select(RemoteText.Remove).ToList();
        return new(
            now,
            lines.TakeLast(MaxRememberedLines).CountBy(GetHash).ToDictionary(),
            catalog.FindSeriousErrors(newLines),
            UnknownError.Group(catalog.FindUnknownErrors(newLines))
        );
    }

    /// <summary>Lines of one second can be identical, and a read can fall between them.</summary>
    private static IEnumerable<string> SelectNew(List<string> lines, JournalDigest? previous)
    {
        var seen = previous?.LineHashes.ToDictionary() ?? [];
        foreach (var line in lines)
        {
            var hash = GetHash(line);
            if (seen.GetValueOrDefault(hash) > 0)
            {
                seen[hash]--;
            }
            else
            {
                yield return line;
            }
        }
    }

    private static int GetHash(string line) => line.GetHashCode(StringComparison.Ordinal);
}
