using System.Globalization;

namespace Jarvis.Platform.Core;

/// <summary>When a schedule runs: repeatedly, or once. <see cref="ScheduleReader"/> creates it from a user's text.</summary>
internal sealed class ScheduleTiming
{
    private const string InstantFormat = "yyyy-MM-dd'T'HH:mm:ss'Z'";

    private readonly DateTimeOffset _at;

    public ScheduleTiming(string recurrence, TimeZoneInfo zone)
    {
        Text = recurrence;
        Zone = zone;
        Recurrence = Recurrence.Parse(recurrence, zone);
    }

    public ScheduleTiming(DateTimeOffset at, TimeZoneInfo zone)
    {
        _at = DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds());
        Text = _at.ToString(InstantFormat, CultureInfo.InvariantCulture);
        Zone = zone;
    }

    /// <summary>The stored form: a <see cref="Recurrence"/>, or the time of the single run in UTC.</summary>
    public string Text { get; }
    public TimeZoneInfo Zone { get; }
    public Recurrence? Recurrence { get; }
    public bool IsRecurring => Recurrence is not null;

    /// <summary>The local time of the only run. Null for a repetition.</summary>
    public DateTimeOffset? SingleRun => IsRecurring ? null : TimeZoneInfo.ConvertTime(_at, Zone);

    /// <summary>Restores a timing from its <see cref="Text"/>. Its runs must never change, because they were approved.</summary>
    /// <exception cref="FormatException">The text is invalid, or the time zone is unknown.</exception>
    public static ScheduleTiming FromStored(string text, string timeZone) =>
        text.Contains(':', StringComparison.Ordinal)
            ? new ScheduleTiming(DateTimeOffset.Parse(text, CultureInfo.InvariantCulture), TimeZones.Parse(timeZone))
            : new ScheduleTiming(text, TimeZones.Parse(timeZone));

    /// <summary>Converts a local time by the daylight-saving rules of a <see cref="Recurrence"/>.</summary>
    /// <exception cref="FormatException">The year is out of range.</exception>
    public static DateTimeOffset ToInstant(DateTime local, TimeZoneInfo zone)
    {
        if (local.Year is < 2000 or > 2200)
        {
            throw new FormatException("The year must be 2000 to 2200.");
        }

        while (zone.IsInvalidTime(local))
        {
            local = local.AddMinutes(1);
        }

        return new(
            local,
            zone.IsAmbiguousTime(local) ? zone.GetAmbiguousTimeOffsets(local).Max() : zone.GetUtcOffset(local)
        );
    }

    /// <summary>Returns the first run after the time, or null if there is none.</summary>
    public DateTimeOffset? GetNext(DateTimeOffset after)
    {
        if (Recurrence is not null)
        {
            return Recurrence.GetNext(after);
        }

        return _at > after ? _at : null;
    }

    public IEnumerable<DateTimeOffset> GetRunsAfter(DateTimeOffset after)
    {
        for (var next = GetNext(after); next is { } at; next = GetNext(at))
        {
            yield return at;
        }
    }

    /// <summary>Returns the next runs, at least one.</summary>
    /// <exception cref="FormatException">There is no further run.</exception>
    public List<DateTimeOffset> RequireRuns(DateTimeOffset now, int maxCount)
    {
        var runs = GetRunsAfter(now).Take(maxCount).ToList();
        return runs.Count > 0
            ? runs
            : throw new FormatException(
                $"This schedule would never run ({Describe()}). It is now {FormatLocal(now)} ({Zone.Id})."
            );
    }

    public string FormatLocal(DateTimeOffset at) => Timestamps.FormatLocal(at, Zone);

    /// <summary>Describes the timing, such as "every day at 02:00".</summary>
    public string Describe() => Recurrence?.Describe() ?? $"once on {FormatLocal(_at)}";
}
