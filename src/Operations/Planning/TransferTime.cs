using Jarvis.Platform.Core;

namespace Jarvis.Operations.Planning;

/// <summary>Estimates how long Proxmox takes to copy disks and memory. No API reports the speed of a network or a storage.</summary>
internal static class TransferTime
{
    /// <summary>About the throughput of a gigabit network or a hard disk.</summary>
    private const double BytesPerSecond = 100e6;

    /// <summary>The time to set a task up, or to stop and start a container.</summary>
    private static readonly TimeSpan Overhead = TimeSpan.FromSeconds(30);

    public static TimeSpan Estimate(long bytes) => Overhead + TimeSpan.FromSeconds(bytes / BytesPerSecond);

    /// <summary>Returns "14 minutes" or "3 hours", rounded up.</summary>
    public static string Format(TimeSpan duration) =>
        duration.TotalHours < 2
            ? Durations.FormatMinutes(duration)
            : Plural.Format(Math.Ceiling(duration.TotalHours), "hour");

    /// <summary>Returns the duration of a plan. It is an upper bound, because a thin disk is copied faster.</summary>
    public static string Describe(TimeSpan duration) => $"up to {Format(duration)} at 100 MB/s";
}
