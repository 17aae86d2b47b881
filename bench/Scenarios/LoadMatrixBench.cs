using System.Diagnostics;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures the cost of monitoring by cluster size and number of dashboard clients.</summary>
internal static class LoadMatrixBench
{
    /// <summary>Starts one process at a time. Starting all cells at once exceeds the start timeout on two cores.</summary>
    private static readonly SemaphoreSlim StartQueue = new(1, 1);

    public static IEnumerable<Scenario> Scenarios =>
        [
            Cell(nodes: 3, guests: 30, clients: 0),
            Cell(nodes: 3, guests: 30, clients: 25),
            Cell(nodes: 10, guests: 500, clients: 0),
            Cell(nodes: 10, guests: 500, clients: 25),
            Cell(nodes: 100, guests: 5_000, clients: 25),
        ];

    private static Scenario Cell(int nodes, int guests, int clients)
    {
        var cell = $"{guests}.{clients}";
        List<string> figures = ["calls", "cadence", "cpu", "private", "rss"];
        if (clients > 0)
        {
            figures.Add("delta");
        }

        return new($"matrix.{cell}", [.. figures.Select(figure => $"{figure}.{cell}")], (rig, cancellationToken) =>
            CellAsync(rig, nodes, guests, clients, cell, cancellationToken)
        );
    }

    private static async Task<IReadOnlyList<Figure>> CellAsync(
        Rig rig,
        int nodes,
        int guests,
        int count,
        string cell,
        CancellationToken cancellationToken
    )
    {
        await using var simulator = await StartInOrderAsync(
            () => SimulatorProcess.StartFleetAsync(rig, nodes, guests, cancellationToken),
            cancellationToken
        );
        await using var server = await StartInOrderAsync(
            () => ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken),
            cancellationToken
        );
        // Queued behind the other cells' servers, so that no cell is measured while one of them is starting.
        await using var clients = await StartInOrderAsync(
            async () =>
            {
                await server.SignInAsync(cancellationToken);
                await server.WaitForFirstPollAsync(cancellationToken);
                return await DashboardClientGroup.OpenAsync(server, count, cancellationToken);
            },
            cancellationToken
        );
        await clients.WaitForSnapshotsAsync(cancellationToken);
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);

        var since = Stopwatch.GetTimestamp();
        await simulator.ResetRequestsAsync(cancellationToken);
        await using var load = new ProcessLoad(server.Id);
        await Rig.PauseAsync(rig.MeasurementWindow, cancellationToken);
        var cpu = load.Cpu;
        var seconds = Stopwatch.GetElapsedTime(since).TotalSeconds;
        var requests = await simulator.GetRequestCountsAsync(cancellationToken);
        clients.ThrowIfDisconnected();

        var reads = requests
            .Where(r => r.Key.EndsWith("/cluster/resources", StringComparison.Ordinal))
            .Sum(r => r.Value);
        List<Figure> figures =
        [
            new($"calls.{cell}", requests[""] / seconds * 10),
            new($"cadence.{cell}", reads == 0 ? double.NaN : seconds / reads),
            new($"cpu.{cell}", cpu),
            new($"private.{cell}", load.PeakPrivateMegabytes),
            new($"rss.{cell}", load.PeakResidentMegabytes),
        ];
        if (count > 0)
        {
            var deltas = clients.GetMessages("Delta", since).ToList();
            figures.Add(
                new(
                    $"delta.{cell}",
                    deltas.Sum(d => d.Bytes) / 1000.0 / count / (seconds / 10),
                    $"{deltas.Count / count} deltas per client"
                )
            );
        }

        return figures;
    }

    private static async Task<T> StartInOrderAsync<T>(Func<Task<T>> start, CancellationToken cancellationToken)
    {
        await StartQueue.WaitAsync(cancellationToken);
        try
        {
            return await start();
        }
        finally
        {
            StartQueue.Release();
        }
    }
}
