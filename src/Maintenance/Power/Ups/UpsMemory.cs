using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>The part of a <see cref="UpsTrend"/> that is stored, because a reading after a restart cannot show it.</summary>
/// <param name="MeasuresInput">Whether the UPS has ever reported a mains voltage.</param>
/// <param name="ForcedShutdownSince">Since when the UPS has reported <c>FSD</c>, or null if it does not.</param>
/// <param name="ShutdownOrderedAt">When NUT ordered that shutdown, or null if the flag is stale.</param>
internal sealed record UpsMemory(
    bool MeasuresInput,
    DateTimeOffset? ForcedShutdownSince,
    DateTimeOffset? ShutdownOrderedAt
)
{
    /// <summary>The charge at the start of a power cut that only the falling charge shows.</summary>
    public double? DrainedFrom { get; init; }

    public static UpsMemory Empty { get; } = new(false, null, null);

    public static UpsMemory From(UpsTrend trend) =>
        new(
            trend.MeasuresInput,
            trend.Flags.TryGetValue(UpsFlags.ForcedShutdown, out var since) ? since : null,
            trend.ShutdownOrderedAt
        )
        {
            DrainedFrom = trend.Drain is { IsPowerCut: true } drain ? drain.From : null,
        };

    public UpsTrend ToTrend() =>
        new()
        {
            Flags = ForcedShutdownSince is { } since
                ? UpsTrend.Empty.Flags.Add(UpsFlags.ForcedShutdown, since)
                : UpsTrend.Empty.Flags,
            MeasuresInput = MeasuresInput,
            Drain = DrainedFrom is { } charge ? new(charge, charge, null, IsPowerCut: true) : null,
            ShutdownOrderedAt = ShutdownOrderedAt,
        };
}

/// <summary>The <see cref="UpsMemory"/> of a connection. It is deleted when the connection names another device.</summary>
internal sealed record StoredUpsMemory(string Key, UpsMemory Memory)
{
    public static readonly DocumentKind<StoredUpsMemory> Kind = new("ups-memory", UpsJson.Default.StoredUpsMemory)
    {
        Id = stored => stored.Key,
    };
}
