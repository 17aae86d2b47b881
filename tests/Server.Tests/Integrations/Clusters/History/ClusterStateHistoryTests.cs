using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ClusterStateHistoryTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Simulates hours in which guests stop and start and a node loses power, then compares the reconstructed states
    /// with what the cluster reported at those times.
    /// </summary>
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_reconstructed_state_matches_the_actual_state_at_fifty_past_times()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var proxmox = ClusterConnectionTesterTests.CreateAdminClient(rig.Simulators[0]);
        var cluster = rig.Clusters.Only!;
        var random = new Random(7);
        List<(DateTimeOffset At, string State)> checkpoints = [];
        while (checkpoints.Count < 50)
        {
            var guests = cluster
                .Current.View.Guests.Where(g => !g.Template && g.Node != "pve3" && g.HaState is null)
                .ToList();
            var guest = guests[random.Next(guests.Count)];
            if (checkpoints.Count == 20)
            {
                await rig.Simulators[0].AddFaultAsync("node-off", "pve3", null, Cancellation);
            }

            using (
                var powerResponse = await proxmox.PostAsync(
                    new Uri(
                        $"/api2/json/nodes/{guest.Node}/{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{guest.Vmid}/status/{(guest.Status is GuestStatus.Running ? "stop" : "start")}",
                        UriKind.Relative
                    ),
                    null,
                    Cancellation
                )
            ) { }

            // Long enough for the action to finish and be polled. HA failover takes several minutes.
            await AdvanceAsync(rig, TimeSpan.FromSeconds(checkpoints.Count == 20 ? 600 : random.Next(60, 400)));
            checkpoints.Add((rig.Server.Time.GetUtcNow(), await ReadActualStateAsync(proxmox)));
            rig.Server.Time.Advance(TimeSpan.FromSeconds(1));
        }

        await rig
            .Server.Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = "test.mark",
                    Severity = Severity.Info,
                    Source = Source.System,
                    Summary = "mark",
                },
                Cancellation
            );
        Assert.True(checkpoints[^1].At - checkpoints[0].At > TimeSpan.FromHours(2));
        var access = (await rig.Server.SignInAsync()).Access;
        foreach (var (at, state) in checkpoints.OrderBy(_ => random.Next()))
        {
            using var response = await rig.RequestAsync(
                HttpMethod.Get,
                $"/api/cluster/at?time={Uri.EscapeDataString(at.ToString("O"))}",
                bearer: access
            );
            var reconstructed = JsonElement.Parse(await response.Content.ReadAsStringAsync(Cancellation));
            Assert.Equal(
                (at, state),
                (
                    at,
                    string.Join(
                        '\n',
                        reconstructed
                            .GetProperty("nodes")
                            .EnumerateObject()
                            .Select(n => $"{n.Name} {n.Value}")
                            .Concat(
                                reconstructed
                                    .GetProperty("guests")
                                    .EnumerateArray()
                                    .Select(g =>
                                        $"{g.GetProperty("vmid")} {g.GetProperty("node")} {g.GetProperty("status")}"
                                    )
                            )
                            .Order(StringComparer.Ordinal)
                    )
                )
            );
        }
    }

    [Fact]
    public async Task A_time_before_the_first_poll_or_in_the_future_is_rejected()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var before = await rig.RequestAsync(HttpMethod.Get, "/api/cluster/at?time=2020-01-01T00:00:00Z");
        await ProblemResponse.AssertAsync(System.Net.HttpStatusCode.NotFound, "TIME_UNKNOWN", before);
        using var future = await rig.RequestAsync(HttpMethod.Get, "/api/clusters/lab1/at?time=2999-01-01T00:00:00Z");
        await ProblemResponse.AssertAsync(System.Net.HttpStatusCode.BadRequest, "TIME_AHEAD", future);
    }

    private static async Task<string> ReadActualStateAsync(HttpClient proxmox)
    {
        using var response = await proxmox.GetAsync(
            new Uri("/api2/json/cluster/resources", UriKind.Relative),
            Cancellation
        );
        var rows = JsonElement
            .Parse(await response.Content.ReadAsStringAsync(Cancellation))
            .GetProperty("data")
            .EnumerateArray()
            .ToList();
        var offlineNodes = rows.Where(r => Text(r, "type") == "node" && Text(r, "status") != "online")
            .Select(r => Text(r, "node"))
            .ToHashSet();
        return string.Join(
            '\n',
            rows.Where(r => Text(r, "type") is "node")
                .Select(r => $"{Text(r, "node")} {Text(r, "status")}")
                // The status of a guest on an offline node is unknown.
                .Concat(
                    rows.Where(r => Text(r, "type") is "qemu" or "lxc")
                        .Select(r =>
                            $"{r.GetProperty("vmid")} {Text(r, "node")} {(offlineNodes.Contains(Text(r, "node")) ? "unknown" : Text(r, "status"))}"
                        )
                )
                .Order(StringComparer.Ordinal)
        );
    }

    private static string? Text(JsonElement row, string name) =>
        row.TryGetProperty(name, out var value) ? value.GetString() : null;

    private static Task AdvanceAsync(ClusterRig rig, TimeSpan time) =>
        rig.Server.Time.RunForAsync(time, TimeSpan.FromSeconds(5));
}
