using System.Collections.Concurrent;
using System.Globalization;

namespace Jarvis.Simulator.Frigate;

/// <summary>
/// The state of the simulated cameras. Tracked objects are generated from the seed and the time of day, and tests can
/// add more.
/// </summary>
internal sealed class VirtualFrigate(FrigateHostOptions options, TimeProvider clock)
{
    private const int SlotSeconds = 420;
    private const int RetainedSlots = 24 * 3600 / SlotSeconds;
    private static readonly TimeSpan DetectionDelay = TimeSpan.FromSeconds(1);

    public static IReadOnlyList<string> Cameras { get; } = ["front_door", "driveway", "garden", "garage"];

    public static IReadOnlyList<string> People { get; } = ["Anna", "Ben"];

    private readonly ConcurrentQueue<VirtualTrackedObject> added = new();
    private readonly DateTimeOffset startedAt = clock.GetUtcNow();

    public DateTimeOffset Now => clock.GetUtcNow();

    /// <summary>
    /// Returns the objects tracked so far, newest first. An object is listed once it has been in view for a second.
    /// </summary>
    public IReadOnlyList<VirtualTrackedObject> GetTrackedObjects()
    {
        var now = Now;
        var slot = now.ToUnixTimeSeconds() / SlotSeconds;
        var generated = options.DisableGeneratedVisitors
            ? []
            : Enumerable
                .Range(0, RetainedSlots)
                .Select(i => GenerateForSlot(slot - i))
                .OfType<VirtualTrackedObject>()
                .Append(CreateFirstVisitor());
        return [.. generated.Concat(added).Where(v => v.Start + DetectionDelay <= now).OrderByDescending(v => v.Start)];
    }

    public IEnumerable<VirtualTrackedObject> GetVisibleObjects(string camera, DateTimeOffset at) =>
        GetTrackedObjects().Where(v => v.Camera == camera && v.Start <= at && at < v.End);

    public string Add(string camera, string label, string? face, TimeSpan recognitionDelay, TimeSpan duration)
    {
        var start = Now;
        var trackedObject = Create(
            start,
            camera,
            label,
            face,
            recognitionDelay.TotalSeconds,
            duration,
            Noise.Hash((ulong)added.Count + 77)
        );
        added.Enqueue(trackedObject);
        return trackedObject.Id;
    }

    /// <summary>Adds an early visitor at the front door, so that the demo soon has something to show.</summary>
    private VirtualTrackedObject CreateFirstVisitor() =>
        Create(
            startedAt.AddSeconds(40),
            "front_door",
            "person",
            null,
            0,
            TimeSpan.FromSeconds(45),
            Noise.Key(options.Seed, "first")
        );

    private VirtualTrackedObject? GenerateForSlot(long slot)
    {
        var key = Noise.Key(options.Seed, "visits");
        double NextValue(int i) => Noise.Unit(key, (slot * 8) + i);
        var start = DateTimeOffset.FromUnixTimeSeconds(slot * SlotSeconds).AddSeconds(20 + (NextValue(0) * 300));
        if (NextValue(1) > (start.Hour is < 6 or > 22 ? 0.12 : 0.7))
        {
            return null;
        }

        var (camera, label, face) = NextValue(2) switch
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
        return Create(
            start,
            camera,
            label,
            face,
            0.8 + (NextValue(3) * 2),
            TimeSpan.FromSeconds(14 + (NextValue(4) * 40)),
            Noise.Hash(key ^ (ulong)slot)
        );
    }

    private static VirtualTrackedObject Create(
        DateTimeOffset start,
        string camera,
        string label,
        string? face,
        double recognitionDelay,
        TimeSpan duration,
        ulong seed
    )
    {
        var suffix = string.Concat(
            Enumerable.Range(0, 6).Select(i => "abcdefghijklmnopqrstuvwxyz"[(int)((seed >> (i * 5)) % 26)])
        );
        var id = string.Create(CultureInfo.InvariantCulture, $"{start.ToUnixTimeMilliseconds() / 1000.0:F6}-{suffix}");
        return new(id, camera, label, face, recognitionDelay, start, start + duration, 0.7 + (seed % 280 / 1000.0));
    }
}
