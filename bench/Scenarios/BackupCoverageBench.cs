using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Simulator;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures the coverage report of a large cluster whose backups are listed by a backup server.</summary>
internal static class BackupCoverageBench
{
    private const int SnapshotsPerGuest = 50;
    private const int Requests = 40;

    /// <summary>This token cannot list backups, so the report uses the backup server's listing.</summary>
    private const string ReadOnlyToken = """
        pveum user add jarvis@pve
        pveum user token add jarvis@pve jarvis --privsep 1
        pveum acl modify / --roles PVEAuditor --users jarvis@pve --tokens 'jarvis@pve!jarvis'
        """;

    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(2);
    private static readonly Uri Coverage = new("/api/backups/coverage", UriKind.Relative);

    public static IEnumerable<Scenario> Scenarios =>
        [new("coverage", ["coverage.answer", "coverage.pbs-calls"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        var small = await MeasureAsync(rig, 20, cancellationToken);
        var large = await MeasureAsync(rig, 2_000, cancellationToken);
        if (large.Calls > small.Calls)
        {
            throw new InvalidOperationException(
                $"A refresh takes {large.Calls} backup server calls for 2,000 guests, but {small.Calls} for 20."
            );
        }

        return
        [
            new(
                "coverage.answer",
                large.Milliseconds.Percentile(0.95),
                $"{large.Milliseconds[0]:0} ms for the first request after a refresh"
            ),
            new("coverage.pbs-calls", large.Calls),
        ];
    }

    private static async Task<(List<double> Milliseconds, int Calls)> MeasureAsync(
        Rig rig,
        int guests,
        CancellationToken cancellationToken
    )
    {
        await using var simulator = await StartSimulatorAsync(guests, cancellationToken);
        await using var server = await ServerProcess.StartWithoutClusterAsync(rig, cancellationToken);
        var pbs = simulator.BackupServer!;
        await server.SignInAsync(cancellationToken);
        await PostAsync(
            server,
            "/api/clusters",
            new
            {
                key = "bench",
                address = simulator.Endpoints[0].Authority,
                fingerprint = simulator.Fingerprints.MinBy(f => f.Key, StringComparer.Ordinal).Value,
                token = simulator.PveumToken,
            },
            cancellationToken
        );
        var connection = await PostAsync(
            server,
            "/api/pbs",
            new
            {
                name = "pbs",
                address = pbs.Address,
                fingerprint = pbs.Fingerprint,
                token = pbs.Token,
            },
            cancellationToken
        );
        await WaitForSnapshotsAsync(server, guests * SnapshotsPerGuest, cancellationToken);

        // The background refresh can add calls to one round, so the lowest count is that of a single refresh.
        var calls = int.MaxValue;
        List<double> milliseconds = [];
        for (var round = 0; round < 2; round++)
        {
            var before = pbs.RequestCount;
            await PostAsync(server, $"/api/pbs/{connection.GetProperty("key")}/refresh", new { }, cancellationToken);
            for (var i = 0; i < Requests; i++)
            {
                var started = TimeProvider.System.GetTimestamp();
                await server.Http.GetByteArrayAsync(Coverage, cancellationToken);
                milliseconds.Add(TimeProvider.System.GetElapsedTime(started).TotalMilliseconds);
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(100), cancellationToken);
            }

            calls = Math.Min(calls, pbs.RequestCount - before);
        }

        return (milliseconds, calls);
    }

    private static async Task<SimulatorHost> StartSimulatorAsync(int guests, CancellationToken cancellationToken)
    {
        var options = new SimulatorOptions
        {
            Scenario = "fleet",
            Nodes = 10,
            Guests = guests,
            SingleEndpoint = true,
            Listen = new(IPAddress.Loopback, 0),
            PbsPort = 0,
            PveumCommands = ReadOnlyToken,
        };
        var simulator = await SimulatorHost.StartAsync(options, TimeProvider.System, cancellationToken);
        // The prune job would remove the older snapshots.
        simulator.BackupServer!.StopScheduler();
        var now = simulator.Clock.GetUtcNow();
        for (var i = 0; i < guests; i++)
        {
            // As in the fleet scenario.
            var type = i % 3 == 0 ? "ct" : "vm";
            var id = (100 + i).ToString(CultureInfo.InvariantCulture);
            for (var day = 0; day < SnapshotsPerGuest; day++)
            {
                simulator.BackupServer.AddSnapshot("main", "", type, id, now.AddDays(-day).AddHours(-1), "ok");
            }
        }

        return simulator;
    }

    private static async Task WaitForSnapshotsAsync(
        ServerProcess server,
        int expected,
        CancellationToken cancellationToken
    )
    {
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var report = await server.Http.GetFromJsonAsync<JsonElement>(Coverage, cancellationToken);
            var copies = report
                .GetProperty("items")
                .EnumerateArray()
                .Sum(item => item.GetProperty("copies").GetInt32());
            if (copies == expected)
            {
                return;
            }

            if (TimeProvider.System.GetElapsedTime(started) > ReadyTimeout)
            {
                throw new TimeoutException(
                    $"The report has {copies} of {expected} snapshots. Unavailable: {report.GetProperty("unavailable")}"
                );
            }

            await Rig.PauseAsync(TimeSpan.FromSeconds(1), cancellationToken);
        }
    }

    private static async Task<JsonElement> PostAsync<T>(
        ServerProcess server,
        string path,
        T body,
        CancellationToken cancellationToken
    )
    {
        using var response = await server.Http.PostAsJsonAsync(path, body, cancellationToken);
        response.EnsureSuccessStatusCode();
        return await response.Content.ReadFromJsonAsync<JsonElement>(cancellationToken);
    }
}
