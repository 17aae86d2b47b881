using System.Diagnostics;
using System.Globalization;
using Jarvis.Bench.Reporting;
using Jarvis.Proxmox;
using Jarvis.Server.Backups.Pbs;
using Jarvis.Simulator.Pbs;

namespace Jarvis.Bench.Scenarios;

/// <summary>Counts the calls of one refresh of a simulated Proxmox Backup Server, with few and with many guests.</summary>
internal static class PbsRefreshBench
{
    private const int SnapshotsPerGuest = 50;

    public static IEnumerable<Scenario> Scenarios =>
        [new("pbs", ["pbs.calls.20", "pbs.calls.2000", "pbs.refresh.2000"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        var small = await MeasureAsync(20, cancellationToken);
        var large = await MeasureAsync(2000, cancellationToken);
        return
        [
            new("pbs.calls.20", small.Calls),
            new("pbs.calls.2000", large.Calls),
            new("pbs.refresh.2000", large.Duration.TotalMilliseconds, "including the simulator's work"),
        ];
    }

    private static async Task<(int Calls, TimeSpan Duration)> MeasureAsync(
        int guests,
        CancellationToken cancellationToken
    )
    {
        var clock = TimeProvider.System;
        await using var pbs = await PbsHost.StartAsync(new(), clock, cancellationToken);
        var now = clock.GetUtcNow();
        for (var guest = 0; guest < guests; guest++)
        {
            var vmid = (100 + guest).ToString(CultureInfo.InvariantCulture);
            for (var day = 0; day < SnapshotsPerGuest; day++)
            {
                pbs.AddSnapshot("main", "", "vm", vmid, now.AddDays(-day), "ok");
            }
        }

        using var client = new PbsClient(pbs.Address, pbs.Fingerprint, pbs.Token);
        var startedAt = Stopwatch.GetTimestamp();
        var state = await new PbsStateReader(client, clock).ReadAsync(
            new("bench", "bench", pbs.Address, pbs.Fingerprint),
            cancellationToken
        );
        var duration = Stopwatch.GetElapsedTime(startedAt);
        var root = state.GetNamespace("main", "");
        return root.Groups.Values.Sum(group => group.Count) == guests * SnapshotsPerGuest
            ? (pbs.RequestCount, duration)
            : throw new InvalidOperationException($"The refresh did not return every snapshot. {root.Error}");
    }
}
