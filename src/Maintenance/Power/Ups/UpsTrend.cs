using System.Collections.Immutable;

namespace Jarvis.Maintenance.Power;

/// <summary>What the polls of a UPS have shown. It is kept while contact is lost, and <see cref="UpsMemory"/> outlasts a restart.</summary>
internal sealed record UpsTrend
{
    public static UpsTrend Empty { get; } = new();

    /// <summary>The status words of the last reading, and since when each has been reported.</summary>
    public ImmutableDictionary<string, DateTimeOffset> Flags { get; init; } =
        ImmutableDictionary<string, DateTimeOffset>.Empty;

    public ValueTrend? Charge { get; init; }
    public ValueTrend? Runtime { get; init; }
    public ChargeDrain? Drain { get; init; }

    /// <summary>Whether the UPS has ever reported a mains voltage. Some models always report 0.</summary>
    public bool MeasuresInput { get; init; }

    /// <summary>When NUT ordered a shutdown. Null if it has not, or if its flag is left over from an earlier order.</summary>
    public DateTimeOffset? ShutdownOrderedAt { get; init; }
}

/// <summary>The last reported value of a variable, and whether the UPS updates that variable.</summary>
/// <param name="Value">The last value.</param>
/// <param name="ChangedAt">Null if every poll has returned this value.</param>
/// <param name="WasReadOnMains">Whether a poll has returned the variable on mains power.</param>
internal sealed record ValueTrend(double Value, DateTimeOffset? ChangedAt, bool WasReadOnMains)
{
    /// <summary>Whether the value was the same on mains power and ever since, as a placeholder is.</summary>
    public bool IsFixed => WasReadOnMains && ChangedAt is null;

    public static ValueTrend? Update(ValueTrend? trend, double? value, bool isOnMains, DateTimeOffset now)
    {
        if (value is not { } current)
        {
            return trend;
        }

        var hasChanged = trend is not null && trend.Value != current;
        return new(current, hasChanged ? now : trend?.ChangedAt, isOnMains || trend is { WasReadOnMains: true });
    }
}
