using System.Collections.Concurrent;
using System.Globalization;

namespace Jarvis.Simulator.Nvr;

/// <summary>One thing that a camera tracks from when it comes until it has gone. Its face, if it has a known one, is recognised some seconds after the start.</summary>
internal sealed record Visit(
    string Id,
    string Camera,
    string Label,
    string? Face,
    double FaceAfter,
    DateTimeOffset Start,
    DateTimeOffset End,
    double Score,
    ulong Looks
)
{
    /// <summary>When it is seen best.</summary>
    public DateTimeOffset Best => Start + ((End - Start) * 0.45);

    public string? FaceAt(DateTimeOffset now) => now >= Start.AddSeconds(FaceAfter) ? Face : null;
}

/// <summary>The cameras of a house over a clock: who comes by follows from the seed and the hour, and from what a test adds.</summary>
internal sealed class VirtualNvr(NvrOptions options, TimeProvider clock)
{
    private const int Slot = 420;
    private const int SlotsKept = 24 * 3600 / Slot;
    private static readonly TimeSpan Proven = TimeSpan.FromSeconds(1);

    public static IReadOnlyList<string> Cameras { get; } = ["front_door", "driveway", "garden", "garage"];

    public static IReadOnlyList<string> People { get; } = ["Anna", "Ben"];

    private readonly ConcurrentQueue<Visit> added = new();
    private readonly DateTimeOffset begun = clock.GetUtcNow();

    public DateTimeOffset Now => clock.GetUtcNow();

    /// <summary>What was tracked until now, the newest first. A thing counts once it was seen for a moment.</summary>
    public IReadOnlyList<Visit> Visits()
    {
        var now = Now;
        var slot = now.ToUnixTimeSeconds() / Slot;
        var planned = options.Deserted
            ? []
            : Enumerable.Range(0, SlotsKept).Select(i => Planned(slot - i)).OfType<Visit>().Append(First());
        return [.. planned.Concat(added).Where(v => v.Start + Proven <= now).OrderByDescending(v => v.Start)];
    }

    public IEnumerable<Visit> Present(string camera, DateTimeOffset at) =>
        Visits().Where(v => v.Camera == camera && v.Start <= at && at < v.End);

    public string Add(string camera, string label, string? face, TimeSpan faceAfter, TimeSpan stays)
    {
        var start = Now;
        var visit = Made(
            start,
            camera,
            label,
            face,
            faceAfter.TotalSeconds,
            stays,
            Noise.Hash((ulong)added.Count + 77)
        );
        added.Enqueue(visit);
        return visit.Id;
    }

    /// <summary>Whoever starts the demo need not wait for long until somebody is at the door.</summary>
    private Visit First() =>
        Made(
            begun.AddSeconds(40),
            "front_door",
            "person",
            null,
            0,
            TimeSpan.FromSeconds(45),
            Noise.Key(options.Seed, "first")
        );

    private Visit? Planned(long slot)
    {
        var key = Noise.Key(options.Seed, "visits");
        double Chance(int i) => Noise.Unit(key, (slot * 8) + i);
        var start = DateTimeOffset.FromUnixTimeSeconds(slot * Slot).AddSeconds(20 + (Chance(0) * 300));
        if (Chance(1) > (start.Hour is < 6 or > 22 ? 0.12 : 0.7))
        {
            return null;
        }

        var (camera, label, face) = Chance(2) switch
        {
            < 0.2 => ("front_door", "person", "Anna"),
            < 0.34 => ("front_door", "person", "Ben"),
            < 0.5 => ("front_door", "person", null),
            < 0.62 => ("driveway", "car", null),
            < 0.72 => ("driveway", "person", null),
            < 0.8 => ("garage", "person", "Ben"),
            < 0.92 => ("garden", "cat", null),
            _ => ("garden", "dog", (string?)null),
        };
        return Made(
            start,
            camera,
            label,
            face,
            0.8 + (Chance(3) * 2),
            TimeSpan.FromSeconds(14 + (Chance(4) * 40)),
            Noise.Hash(key ^ (ulong)slot)
        );
    }

    private static Visit Made(
        DateTimeOffset start,
        string camera,
        string label,
        string? face,
        double faceAfter,
        TimeSpan stays,
        ulong looks
    )
    {
        var tail = string.Concat(
            Enumerable.Range(0, 6).Select(i => "abcdefghijklmnopqrstuvwxyz"[(int)((looks >> (i * 5)) % 26)])
        );
        var id = string.Create(CultureInfo.InvariantCulture, $"{start.ToUnixTimeMilliseconds() / 1000.0:F6}-{tail}");
        return new(id, camera, label, face, faceAfter, start, start + stays, 0.7 + (looks % 280 / 1000.0), looks);
    }
}
