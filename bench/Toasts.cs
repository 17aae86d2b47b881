using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;

namespace Jarvis.Bench;

/// <summary>From the answer of Proxmox that shows a guest stopped to the toast in the browser of an operator, and to the alert at a client of
/// the hub, with all that lies between: the question why it stopped, the event log, the hub.</summary>
internal static class Toasts
{
    /// <summary>As many as may go with a node of a small lab.</summary>
    private const int AtOnce = 6;
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(40);

    public static IEnumerable<Scenario> Scenarios =>
        [new("toast", ["toast-p99", "toast-p50", "alert-p99", "alert-p50"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.FleetAsync(rig, 10, 500, cancellationToken);
        await using var server = await ServerProcess.WatchingAsync(rig, simulator, cancellationToken);
        await server.SignInAsync(cancellationToken);
        // What is then done about it is measured elsewhere.
        using (
            var told = await server.Http.PutAsJsonAsync("/api/monitor/autonomy", new { level = 1 }, cancellationToken)
        )
        {
            told.EnsureSuccessStatusCode();
        }

        var (state, stopped, raised) = (
            new HubState(),
            new ConcurrentDictionary<string, DateTimeOffset>(),
            new ConcurrentDictionary<string, DateTimeOffset>()
        );
        await using var screen = await Screen.OpenAsync(server, true, a => Take(a, state, stopped), cancellationToken);
        await using var hub = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/events"), o =>
            {
                o.Headers["Cookie"] = server.Cookie!;
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                (o.SkipNegotiation, o.Transports) = (true, HttpTransportType.WebSockets);
            })
            .Build();
        hub.On<JsonElement>("Happened", happened =>
        {
            if (happened.GetProperty("type").GetString() == "alert.raised")
            {
                raised.TryAdd(happened.GetProperty("target").GetString()!, TimeProvider.System.GetUtcNow());
            }
        });
        await hub.StartAsync(cancellationToken);
        await using var page = Child.Start(
            "/usr/bin/env",
            ["node", Path.Combine(Rig.Root, "bench", "toast-page.mjs")],
            Outside.SignIn(server)
        );
        await page.FirstLine.WaitAsync(TimeSpan.FromSeconds(90), cancellationToken);
        await Rig.PauseAsync(rig.WarmUp, cancellationToken);

        var guests = state.Running("vm");
        List<double> waits = [];
        List<double> drawn = [];
        // The first is for the programs to get warm.
        for (var round = 0; round <= rig.Repetitions * 3; round++)
        {
            var targets = guests.Skip(round * AtOnce).Take(AtOnce).Select(g => $"guest/{g}").ToList();
            foreach (var target in targets)
            {
                await simulator.FaultAsync("guest-crash", target["guest/".Length..], null, cancellationToken);
            }

            using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            patience.CancelAfter(Longest);
            while (!targets.All(t => raised.ContainsKey(t) && stopped.ContainsKey(t)))
            {
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(50), patience.Token);
            }

            // One toast tells of all that stopped together, and names the last of them.
            var names = targets.ConvertAll(t => state.NameOf(t["guest/".Length..]));
            DateTimeOffset? told;
            while ((told = Drawn(page, names)) is null)
            {
                await Rig.PauseAsync(TimeSpan.FromMilliseconds(50), patience.Token);
            }

            if (round == 0)
            {
                continue;
            }

            waits.AddRange(targets.Select(t => (raised[t] - stopped[t]).TotalMilliseconds));
            drawn.Add((told.Value - targets.Min(t => stopped[t])).TotalMilliseconds);
        }

        return
        [
            new("toast-p99", drawn.Percentile(0.99), $"{drawn.Count} times {AtOnce} guests"),
            new("toast-p50", drawn.Median()),
            new("alert-p99", waits.Percentile(0.99), $"{waits.Count} guests, {AtOnce} at a time"),
            new("alert-p50", waits.Median()),
        ];
    }

    /// <summary>When the page first showed a toast that names one of them.</summary>
    private static DateTimeOffset? Drawn(Child page, List<string> names) =>
        page
            .Lines.Where(l => l.Text.StartsWith('{'))
            .Select(l => JsonNode.Parse(l.Text)!)
            .Where(t => names.Exists(t["text"]!.GetValue<string>().Contains))
            .Select(t => (DateTimeOffset?)DateTimeOffset.UnixEpoch.AddMilliseconds(t["drawnAt"]!.GetValue<double>()))
            .FirstOrDefault();

    /// <summary>Notes when Proxmox answered that a guest is stopped.</summary>
    private static void Take(Arrival arrival, HubState state, ConcurrentDictionary<string, DateTimeOffset> stopped)
    {
        state.Take(arrival);
        if (
            arrival.Target != "Delta"
            || State.Argument(arrival, 2) is not { } change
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
