using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;
using NodeTime = Jarvis.Proxmox.Wire.NodeTime;

namespace Jarvis.Assistant.Investigation;

/// <summary>The part of a node's journal to read.</summary>
/// <param name="Node">The node.</param>
/// <param name="At">The time of the fault.</param>
/// <param name="From">The start of the period around the fault, which is read first.</param>
/// <param name="Until">The end of that period.</param>
internal sealed record JournalWindow(string Node, DateTimeOffset At, DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>Whether to read back to <see cref="JournalQuery.History"/> before the fault.</summary>
    public bool IncludesHistory { get; init; }

    /// <summary>If the node booted within the period, the period is extended to the end of its previous boot.</summary>
    public DateTimeOffset? BootedAt { get; init; }

    public int? Vmid { get; init; }
}

/// <summary>
/// Reads a journal in parts, newest first. A part that is too large or too slow ends the search, and the source then
/// has the period that was read.
/// </summary>
internal sealed class JournalQuery(FactReader reader, JournalReader journals)
{
    [Limit("Lines in a part of the journal, beyond which a diagnosis leaves out repetitions")]
    public const int MaxLinesPerPart = 5_000;

    [Limit("Period of the journal before a fault that a diagnosis reads on the target's node")]
    public static readonly TimeSpan History = TimeSpan.FromHours(24);

    private static readonly TimeSpan[] PartAges = [TimeSpan.FromHours(4), History, TimeSpan.FromDays(7)];

    /// <summary>How much of the previous boot is needed to see how it ended.</summary>
    private static readonly TimeSpan EndOfBoot = TimeSpan.FromMinutes(15);

    public async Task<List<JournalEntry>> ReadAsync(JournalWindow request, CancellationToken cancellationToken)
    {
        var node = request.Node;
        var (clock, clockError) = await reader.TryQueryAsync(
            client => client.GetNodeTimeAsync(node, cancellationToken),
            cancellationToken
        );
        if (clockError is not null)
        {
            reader.AddSource(new($"time zone of {node}", clockError));
        }

        var reference = request.At.ToOffset(GetUtcOffset(clock, request.At));
        List<JournalEntry> entries = [];
        var readFrom = request.Until;
        foreach (var from in PartAges.Select(age => request.At - age).Prepend(request.From))
        {
            var (part, error) = await ReadPartAsync(request, from, readFrom, reference, cancellationToken);
            if (part is null && readFrom == request.Until)
            {
                reader.AddSource(new($"journal of {node}", error));
                return await ReadLatestAsync(node, reference, cancellationToken);
            }

            if (part is null)
            {
                reader.AddSource(new($"older journal of {node}", error));
                break;
            }

            entries.InsertRange(0, part.Entries);
            readFrom = part.LacksStart && entries.Count > 0 ? entries[0].At : from;
            if (part.LacksStart || !NeedsOlderLines(request, entries, readFrom))
            {
                break;
            }
        }

        reader.AddSource(new($"journal of {node}", null, readFrom, request.Until));
        return entries;
    }

    /// <summary>Returns a node's UTC offset at the time of a fault, which daylight saving time may since have changed.</summary>
    internal static TimeSpan GetUtcOffset(NodeTime? clock, DateTimeOffset at)
    {
        if (clock?.TimeZone is { } name && TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone))
        {
            return zone.GetUtcOffset(at);
        }

        var minutes = clock is { LocalTime: { } local } ? (local - clock.Time) / 60 : 0;
        return TimeSpan.FromMinutes(Math.Clamp(minutes, -14 * 60, 14 * 60));
    }

    private static bool NeedsOlderLines(JournalWindow request, List<JournalEntry> entries, DateTimeOffset readFrom)
    {
        if (request.IncludesHistory && readFrom > request.At - History)
        {
            return true;
        }

        if (request.BootedAt is not { } bootedAt || bootedAt < request.From || bootedAt > request.Until)
        {
            return false;
        }

        var lastBeforeBoot = entries.FindLast(entry => entry.At < bootedAt);
        return lastBeforeBoot is null || lastBeforeBoot.At - EndOfBoot < readFrom;
    }

    private Task<Result<JournalPart, string>> ReadPartAsync(
        JournalWindow request,
        DateTimeOffset from,
        DateTimeOffset until,
        DateTimeOffset reference,
        CancellationToken cancellationToken
    ) =>
        reader.TryQueryAsync(
            client =>
                JournalReader.ReadPeriodAsync(
                    client,
                    new(request.Node, from, until)
                    {
                        Reference = reference,
                        MaxLines = MaxLinesPerPart,
                        Vmid = request.Vmid,
                    }
                ),
            cancellationToken
        );

    private async Task<List<JournalEntry>> ReadLatestAsync(
        string node,
        DateTimeOffset reference,
        CancellationToken cancellationToken
    )
    {
        var (latest, error) = await reader.TryReadAsync<IReadOnlyList<JournalEntry>>(
            async token =>
            {
                var lineCount = JournalReader.DefaultLineCount;
                var read = await journals.ReadLatestAsync(reader.Cluster, node, lineCount, reference, token);
                return read is null ? new(error: "Neither the API nor SSH returned them.") : new(value: read);
            },
            cancellationToken
        );
        List<JournalEntry> entries = [.. latest ?? []];
        reader.AddSource(
            new($"latest journal lines of {node}", error, entries.FirstOrDefault()?.At, entries.LastOrDefault()?.At)
        );
        return entries;
    }
}
