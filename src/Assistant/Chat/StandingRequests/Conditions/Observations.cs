using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>What the checks of one condition have seen. It is stored, so its properties must not be renamed.</summary>
internal sealed class Observations
{
    /// <summary>Checks are a minute apart, so a longer gap means that one was missed.</summary>
    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(90);

    /// <summary>The time of the last check that had data. Null if none had.</summary>
    public DateTimeOffset? CheckedAt { get; set; }

    /// <summary>The total length of the gaps before <see cref="CheckedAt"/>.</summary>
    public TimeSpan Unchecked { get; set; }

    /// <summary>The highest value of each metric.</summary>
    public Dictionary<string, Peak> Peaks { get; init; } = [];

    /// <summary>The followed tasks with their results, which are null while they run.</summary>
    public Dictionary<string, string?> Tasks { get; init; } = [];

    /// <summary>The scan status of each ZFS pool when it was first seen.</summary>
    public Dictionary<string, string> FirstScans { get; init; } = [];

    public static Observations FromJson(string? json) =>
        json is null ? new() : JsonSerializer.Deserialize<Observations>(json, JsonSerializerOptions.Web)!;

    public string ToJson() => JsonSerializer.Serialize(this, JsonSerializerOptions.Web);

    public void RecordCheck(DateTimeOffset start, DateTimeOffset now) =>
        (Unchecked, CheckedAt) = (GetUnchecked(start, now), now);

    /// <summary>Returns a sentence about the time without data, or null if there was none.</summary>
    public string? DescribeGaps(DateTimeOffset start, DateTimeOffset now) =>
        GetUnchecked(start, now) is { Ticks: > 0 } total
            ? $"It could not be checked for {Durations.Format(total)}."
            : null;

    private TimeSpan GetUnchecked(DateTimeOffset start, DateTimeOffset now) =>
        now - (CheckedAt ?? start) is var gap && gap > MaxGap ? Unchecked + gap : Unchecked;

    internal sealed record Peak(double Percent, DateTimeOffset At);
}
