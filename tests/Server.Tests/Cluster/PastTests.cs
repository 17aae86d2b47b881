using System.Text.Json;
using Jarvis.Server.Cluster;
using Jarvis.Server.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Cluster;

public sealed class PastTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>Hours in which guests go off and on and a node loses power; what the server says afterwards is held against what the cluster said then.</summary>
    [Fact]
    public async Task Fifty_moments_of_the_past_are_as_the_cluster_itself_was_then()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var proxmox = FirstContactTests.HttpOf(rig.Simulators[0]);
        var cluster = rig.Clusters.Only!;
        var dice = new Random(7);
        List<(DateTimeOffset At, string State)> moments = [];
        while (moments.Count < 50)
        {
            var guests = cluster
                .Current.View.Guests.Where(g => !g.Template && g.Node != "pve3" && g.HaState is null)
                .ToList();
            var guest = guests[dice.Next(guests.Count)];
            if (moments.Count == 20)
            {
                await rig.Simulators[0].AddFaultAsync("node-off", "pve3", null, Stop);
            }

            using (
                var told = await proxmox.PostAsync(
                    new Uri(
                        $"/api2/json/nodes/{guest.Node}/{(guest.Type is GuestType.Vm ? "qemu" : "lxc")}/{guest.Vmid}/status/{(guest.Status is GuestStatus.Running ? "stop" : "start")}",
                        UriKind.Relative
                    ),
                    null,
                    Stop
                )
            ) { }

            // By then what was told to the cluster has happened, and was seen; high availability takes its minutes.
            await PassAsync(rig, TimeSpan.FromSeconds(moments.Count == 20 ? 600 : dice.Next(60, 400)));
            moments.Add((rig.Server.Time.GetUtcNow(), await StateAsync(proxmox)));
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
                Stop
            );
        Assert.True(moments[^1].At - moments[0].At > TimeSpan.FromHours(2));
        var access = (await rig.Server.SignInAsync()).Access;
        foreach (var (at, state) in moments.OrderBy(_ => dice.Next()))
        {
            using var answer = await rig.AskAsync(
                HttpMethod.Get,
                $"/api/cluster/at?time={Uri.EscapeDataString(at.ToString("O"))}",
                bearer: access
            );
            var then = JsonElement.Parse(await answer.Content.ReadAsStringAsync(Stop));
            Assert.Equal(
                (at, state),
                (
                    at,
                    string.Join(
                        '\n',
                        then.GetProperty("nodes")
                            .EnumerateObject()
                            .Select(n => $"{n.Name} {n.Value}")
                            .Concat(
                                then.GetProperty("guests")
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
    public async Task A_moment_before_anything_was_seen_or_in_the_future_is_refused()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var before = await rig.AskAsync(HttpMethod.Get, "/api/cluster/at?time=2020-01-01T00:00:00Z");
        await Problem.Is(System.Net.HttpStatusCode.NotFound, "TIME_UNKNOWN", before);
        using var ahead = await rig.AskAsync(HttpMethod.Get, "/api/clusters/lab1/at?time=2999-01-01T00:00:00Z");
        await Problem.Is(System.Net.HttpStatusCode.BadRequest, "TIME_AHEAD", ahead);
    }

    private static async Task<string> StateAsync(HttpClient proxmox)
    {
        using var answer = await proxmox.GetAsync(new Uri("/api2/json/cluster/resources", UriKind.Relative), Stop);
        var rows = JsonElement
            .Parse(await answer.Content.ReadAsStringAsync(Stop))
            .GetProperty("data")
            .EnumerateArray()
            .ToList();
        var off = rows.Where(r => Text(r, "type") == "node" && Text(r, "status") != "online")
            .Select(r => Text(r, "node"))
            .ToHashSet();
        return string.Join(
            '\n',
            rows.Where(r => Text(r, "type") is "node")
                .Select(r => $"{Text(r, "node")} {Text(r, "status")}")
                // Of what stands on a node that cannot be seen nobody knows how it is.
                .Concat(
                    rows.Where(r => Text(r, "type") is "qemu" or "lxc")
                        .Select(r =>
                            $"{r.GetProperty("vmid")} {Text(r, "node")} {(off.Contains(Text(r, "node")) ? "unknown" : Text(r, "status"))}"
                        )
                )
                .Order(StringComparer.Ordinal)
        );
    }

    private static string? Text(JsonElement row, string name) =>
        row.TryGetProperty(name, out var value) ? value.GetString() : null;

    /// <summary>Lets the time pass as fast as the poller follows.</summary>
    private static async Task PassAsync(ClusterRig rig, TimeSpan time)
    {
        var (cluster, end) = (rig.Clusters.Only!, rig.Server.Time.GetUtcNow() + time);
        using var seen = new SemaphoreSlim(0);
        using var following = cluster.Follow(_ => seen.Release());
        while (rig.Server.Time.GetUtcNow() < end)
        {
            rig.Server.Time.Advance(TimeSpan.FromSeconds(5));
            if (rig.Server.Time.GetUtcNow() - cluster.Current.View.Header.ObservedAt > TimeSpan.FromSeconds(10))
            {
                await seen.WaitAsync(TimeSpan.FromSeconds(1), Stop);
            }
        }
    }
}
