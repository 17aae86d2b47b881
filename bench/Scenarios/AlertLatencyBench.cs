using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>
/// Measures the time from the Proxmox response that shows a stopped guest to the toast in the browser.
/// Includes finding the stop's cause, the event log and the hub.
/// </summary>
internal static class AlertLatencyBench
{
    /// <summary>The most guests that each get an alert of their own. More would be one mass crash.</summary>
    private const int GuestsPerRound = 4;
    private static readonly TimeSpan RoundTimeout = TimeSpan.FromSeconds(40);

    public static IEnumerable<Scenario> Scenarios => [new("toast", ["toast-max", "toast-p50"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 10, 500, cancellationToken);
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        // Lowers the autonomy level, because remediation is not part of this measurement.
        using (
            var result = await server.Http.PutAsJsonAsync("/api/monitor/autonomy", new { level = 1 }, cancellationToken)
        )
        {
            result.EnsureSuccessStatusCode();
        }

        var state = new HubState();
        var stopped = new ConcurrentDictionary<string, DateTimeOffset>();
        await using var client = await DashboardClient.OpenAsync(
            server,
            true,
            a => RecordStoppedGuests(a, state, stopped),
            cancellationToken
        );
        await using var page = ChildProcess.Start(
            "/usr/bin/env",
            ["node", Path.Combine(Rig.Root, "bench", "toast-page.mjs")],
            ExternalBench.GetSignInVariables(server)
        );
        await page.FirstLine.WaitAsync(TimeSpan.FromSeconds(90), cancellationToken);
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);

        var guests = state.RunningGuests("vm");
        List<double> toastLatencies = [];
        // The first round is a warm-up.
        for (var round = 0; round <= rig.Repetitions; round++)
        {
            var targets = guests.Skip(round * GuestsPerRound).Take(GuestsPerRound).Select(g => $"guest/{g}").ToList();
            foreach (var target in targets)
            {
                await simulator.InjectFaultAsync("guest-crash", target["guest/".Length..], null, cancellationToken);
            }

            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            timeout.CancelAfter(RoundTimeout);
            while (!targets.All(stopped.ContainsKey))
            {
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(50), timeout.Token);
            }

            // One toast covers all guests that stopped together, and names the last of them.
            var names = targets.ConvertAll(t => state.GetGuestName(t["guest/".Length..]));
            DateTimeOffset? result;
            while ((result = FindToastTime(page, names)) is null)
            {
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(50), timeout.Token);
            }

            await RestartAsync(simulator, server, targets, cancellationToken);
            if (round == 0)
            {
                continue;
            }

            toastLatencies.Add((result.Value - targets.Min(t => stopped[t])).TotalMilliseconds);
        }

        return
        [
            new("toast-max", toastLatencies.Max(), $"{toastLatencies.Count} rounds of {GuestsPerRound} guests"),
            new("toast-p50", toastLatencies.Median()),
        ];
    }

    /// <summary>Ends the crashes of a round, which would otherwise be grouped with those of the next.</summary>
    private static async Task RestartAsync(
        SimulatorProcess simulator,
        ServerProcess server,
        List<string> targets,
        CancellationToken cancellationToken
    )
    {
        var rows = await simulator.CallApiAsync(HttpMethod.Get, "/cluster/resources?type=vm", cancellationToken);
        foreach (var row in rows.AsArray().Where(row => targets.Contains($"guest/{row!["vmid"]}")))
        {
            var path = $"/nodes/{row!["node"]}/{row["id"]}/status/start";
            await simulator.CallApiAsync(HttpMethod.Post, path, cancellationToken);
        }

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(RoundTimeout);
        while (await HasCrashAlertAsync())
        {
            await Rig.PauseAsync(TimeSpan.FromSeconds(1), timeout.Token);
        }

        async Task<bool> HasCrashAlertAsync()
        {
            var alerts = await server.Http.GetFromJsonAsync<JsonNode>("/api/alerts?active=true", timeout.Token);
            return alerts!["items"]!.AsArray().Any(alert => $"{alert!["kind"]}" is "guest-crashed");
        }
    }

    /// <summary>Returns when the page first showed a toast that names one of the guests.</summary>
    private static DateTimeOffset? FindToastTime(ChildProcess page, List<string> names) =>
        page
            .Lines.Where(l => l.Text.StartsWith('{'))
            .Select(l => JsonNode.Parse(l.Text)!)
            .Where(t => names.Exists(t["text"]!.GetValue<string>().Contains))
            .Select(t => (DateTimeOffset?)DateTimeOffset.UnixEpoch.AddMilliseconds(t["drawnAt"]!.GetValue<double>()))
            .FirstOrDefault();

    /// <summary>Records when Proxmox reported each guest as stopped.</summary>
    private static void RecordStoppedGuests(
        ReceivedMessage message,
        HubState state,
        ConcurrentDictionary<string, DateTimeOffset> stopped
    )
    {
        state.Apply(message);
        if (
            message.Target != "Delta"
            || ClusterStateBench.Argument(message, 2) is not { } change
            || change["observedAt"]?.GetValue<string>() is not { } at
        )
        {
            return;
        }

        foreach (var guest in change["guests"]?.AsArray() ?? [])
        {
            if (guest!["status"]!.ToString() == "stopped")
            {
                stopped.TryAdd($"guest/{guest["vmid"]}", DateTimeOffset.Parse(at, CultureInfo.InvariantCulture));
            }
        }
    }
}
