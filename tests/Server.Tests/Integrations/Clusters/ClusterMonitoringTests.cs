using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.All)]
public sealed class ClusterMonitoringTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_partitioned_node_is_ignored_while_another_node_has_quorum()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        using var data = new TestFolder();
        var host = rig.Simulators[0];
        await using var server = await TestServer.StartAsync(
            [
                ("Clusters:0:Key", "lab"),
                ("Clusters:0:TokenFile", rig.Folder.File("token0")),
                ("Clusters:0:Endpoints:0", $"{host.Endpoints[0]}"),
                ("Clusters:0:Endpoints:1", $"{host.Endpoints[1]}"),
                ("Clusters:0:Fingerprints:0", host.Fingerprints["pve1"]),
                ("Clusters:0:Fingerprints:1", host.Fingerprints["pve2"]),
            ],
            data: data.Path,
            time: rig.Server.Time
        );
        var two = new ClusterRig
        {
            Folder = rig.Folder,
            Server = server,
            Simulators = rig.Simulators,
            Signed = await server.SignInAsync(),
        };
        await two.WaitForViewAsync(two.Clusters.Only!, v => v.Guests.Count > 0);

        await host.AddFaultAsync("partition", "pve1", null, TestContext.Current.CancellationToken);

        await two.WaitForViewAsync(two.Clusters.Only!, v =>
            v.Header.Quorate is true
            && v.Nodes.Where(n => n.Status is not NodeStatus.Online).Select(n => n.Name).SequenceEqual(["pve1"])
        );
    }

    [Fact]
    public async Task Two_clusters_with_the_same_names_and_IDs_stay_separate()
    {
        await using var rig = await ClusterRig.StartAsync(1, 2);
        var (one, two) = (rig.Clusters.Find("lab1")!, rig.Clusters.Find("lab2")!);
        Assert.Equal(one.Current.View.Nodes.Select(n => n.Name), two.Current.View.Nodes.Select(n => n.Name));
        Assert.Equal(one.Current.View.Guests.Select(g => g.Vmid), two.Current.View.Guests.Select(g => g.Vmid));
        var victim = one.Current.View.Guests.First(g => g.Status is GuestStatus.Running && g.HaState is null);

        await rig.Simulators[0].AddFaultAsync("guest-poweroff", $"{victim.Vmid}", null, Cancellation);
        var stopped = await rig.WaitForViewAsync(one, v =>
            v.Guests.Single(g => g.Vmid == victim.Vmid).Status is GuestStatus.Stopped
        );
        // A poller posts its events after publishing a view and before its next poll.
        await rig.WaitForViewAsync(one, v => v.Header.ObservedAt > stopped.View.Header.ObservedAt);
        await rig.WaitForViewAsync(two, v => v.Header.ObservedAt >= stopped.View.Header.ObservedAt);

        Assert.Equal(GuestStatus.Running, two.Current.Guest(victim.Vmid)!.Status);
        var log = rig.Server.Services.GetRequiredService<EventLog>();
        // The log is ordered, so once this event is stored, the pollers' earlier events are too.
        await log.AppendAsync(
            new()
            {
                Type = "test.mark",
                Severity = Severity.Info,
                Source = Source.System,
                Summary = "mark",
            },
            Cancellation
        );
        var events = await log.ReadAsync(new() { Type = "guest.stopped" }, Cancellation);
        Assert.Equal("lab1", Assert.Single(events.Items).Event.Cluster);
    }

    [Fact]
    public async Task With_several_clusters_a_path_without_a_key_is_rejected_and_lists_the_keys()
    {
        await using var rig = await ClusterRig.StartAsync(1, 2);

        using var response = await rig.Server.SendAsync(
            HttpMethod.Get,
            "/api/cluster/at?time=2020-01-01T00:00:00Z",
            rig.Signed.Access
        );

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var problem = JsonDocument.Parse(await response.Content.ReadAsStringAsync(Cancellation)).RootElement;
        Assert.Equal("CLUSTER_REQUIRED", problem.GetProperty("code").GetString());
        Assert.Contains("lab1, lab2", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_loses_power_is_offline_and_its_guests_unknown()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var node = cluster.Current.View.Nodes[^1].Name;

        await rig.Simulators[0].AddFaultAsync("node-off", node, null, Cancellation);
        var snapshot = await rig.WaitForViewAsync(cluster, v =>
            v.Nodes.Single(n => n.Name == node).Status is NodeStatus.Offline
        );

        Assert.All(snapshot.View.Guests.Where(g => g.Node == node), g => Assert.Equal(GuestStatus.Unknown, g.Status));
        Assert.Null(snapshot.View.Header.UnreachableSince);
    }

    [Fact]
    public async Task An_unreachable_cluster_keeps_its_last_state_and_recovers()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var before = cluster.Current.View;

        var faults = new List<string>();
        foreach (var node in before.Nodes)
        {
            faults.Add(await rig.Simulators[0].AddFaultAsync("reset", node.Name, null, Cancellation));
        }

        var unreachable = await rig.WaitForViewAsync(cluster, v =>
            v.Header is { UnreachableSince: not null, Error: not null }
        );

        Assert.Equal(before.Guests.Count, unreachable.View.Guests.Count);
        Assert.Null(unreachable.View.Header.Quorate);
        using (var response = await rig.Server.SendAsync(HttpMethod.Get, "/api/clusters/lab1", rig.Signed.Access))
        {
            Assert.True(
                JsonDocument
                    .Parse(await response.Content.ReadAsStringAsync(Cancellation))
                    .RootElement.GetProperty("isUnreachable")
                    .GetBoolean()
            );
        }

        foreach (var fault in faults)
        {
            await rig.Simulators[0].RemoveFaultAsync(fault, Cancellation);
        }

        await rig.WaitForViewAsync(cluster, v => v.Header is { UnreachableSince: null, Quorate: true });
    }

    [Fact]
    public async Task A_slow_node_does_not_delay_polling()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var node = cluster.Current.View.Nodes[0].Name;
        await rig.Simulators[0]
            .AddFaultAsync(
                "slow",
                "*",
                new Dictionary<string, string> { ["seconds"] = "3600", ["path"] = $"/nodes/{node}/status" },
                Cancellation
            );

        var from = cluster.Current.View.Header.ObservedAt!.Value;
        var snapshot = await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt > from.AddMinutes(1));

        Assert.Null(snapshot.View.Header.UnreachableSince);
    }

    [Fact]
    public async Task A_failed_read_of_the_ZFS_cache_size_loses_neither_guests_nor_node_details()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var before = cluster.Current.View;
        foreach (var node in before.Nodes)
        {
            await rig.Simulators[0]
                .AddFaultAsync(
                    "errors",
                    "*",
                    new Dictionary<string, string> { ["status"] = "500", ["path"] = $"/nodes/{node.Name}/rrddata" },
                    Cancellation
                );
        }

        await rig.Simulators[0]
            .AddFaultAsync("node-load", "pve1", new Dictionary<string, string> { ["memory"] = "70" }, Cancellation);
        var from = before.Header.ObservedAt!.Value;
        var snapshot = await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt > from.AddMinutes(3));

        var failed = await rig
            .Server.Services.GetRequiredService<EventLog>()
            .ReadAsync(new() { Type = "poll.failed" }, Cancellation);
        Assert.Contains(failed.Items, e => e.Event.Summary.Contains("ZFS cache size of", StringComparison.Ordinal));
        Assert.Equal(
            before.Guests.Select(g => (g.Vmid, g.Status)),
            snapshot.View.Guests.Select(g => (g.Vmid, g.Status))
        );
        Assert.All(snapshot.View.Nodes, n => Assert.NotNull(n.Load));
    }

    [Fact]
    public async Task A_subscription_to_one_node_receives_nothing_about_other_nodes()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var hubClient = await rig.ConnectAsync();
        await hubClient.NextAsync(m => m.Kind == "Snapshot");
        var node = cluster.Current.View.Nodes[0].Name;
        await InvokeAsync(hubClient, "Subscribe", "lab1", $"node/{node}");
        var first = (ClusterView)(await hubClient.NextAsync(m => m.Kind == "Snapshot")).Event!;
        Assert.All(first.Guests, g => Assert.Equal(node, g.Node));

        var from = cluster.Current.Sequence;
        await rig.WaitForViewAsync(cluster, _ => cluster.Current.Sequence > from + 3);
        for (var i = 0; i < 3; i++)
        {
            var delta = (ClusterDelta)(await hubClient.NextAsync(m => m.Kind == "Delta")).Event!;
            Assert.All(delta.GuestNumbers?.Vmids ?? [], v => Assert.Equal(node, cluster.Current.Guest(v)!.Node));
            Assert.All(delta.Guests ?? [], g => Assert.Equal(node, g.Node));
            Assert.All(delta.Tasks ?? [], t => Assert.Equal(node, t.Node));
        }
    }

    [Fact]
    public async Task A_Proxmox_error_while_reading_history_is_returned_as_a_bad_gateway()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.Simulators[0]
            .AddFaultAsync("errors", "*", new Dictionary<string, string> { ["path"] = "/nodes" }, Cancellation);
        var node = rig.Clusters.Only!.Current.View.Nodes[0].Name;

        using var response = await rig.Server.SendAsync(
            HttpMethod.Get,
            $"/api/clusters/lab1/metrics/node/{node}?range=year",
            rig.Signed.Access
        );

        Assert.Equal(HttpStatusCode.BadGateway, response.StatusCode);
        Assert.Equal(
            "PROXMOX_FAILED",
            JsonDocument
                .Parse(await response.Content.ReadAsStringAsync(Cancellation))
                .RootElement.GetProperty("code")
                .GetString()
        );
    }

    [Fact]
    public async Task History_requests_are_never_refused_by_the_call_budget()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        List<HttpStatusCode> statuses = [];
        foreach (var guest in rig.Clusters.Only!.Current.View.Guests)
        {
            foreach (var range in (string[])["hour", "day", "week", "month", "year"])
            {
                using var response = await rig.Server.SendAsync(
                    HttpMethod.Get,
                    $"/api/clusters/lab1/metrics/guest/{guest.Vmid}?range={range}",
                    rig.Signed.Access
                );
                statuses.Add(response.StatusCode);
            }
        }

        Assert.Equal(Enumerable.Repeat(HttpStatusCode.OK, 40), statuses);
        using var usage = await rig.Server.SendAsync(HttpMethod.Get, "/api/clusters/lab1/observer", rig.Signed.Access);
        var page = JsonDocument.Parse(await usage.Content.ReadAsStringAsync(Cancellation)).RootElement;
        Assert.True(page.GetProperty("calls").GetInt32() > statuses.Count, "The load figure includes user requests.");
        Assert.Equal(30, page.GetProperty("budgetPerMinute").GetInt32());
    }

    [Fact]
    public async Task A_hub_client_gets_a_snapshot_and_then_deltas_without_gaps()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var hubClient = await rig.ConnectAsync();
        var first = await hubClient.NextAsync(m => m.Kind == "Snapshot");
        Assert.Equal(rig.Clusters.Only!.Current.View.Guests.Count, ((ClusterView)first.Event!).Guests.Count);

        var last = first.Sequence;
        for (var i = 0; i < 5; i++)
        {
            await rig.WaitForViewAsync(rig.Clusters.Only!, _ => rig.Clusters.Only!.Current.Sequence > last);
            var delta = await hubClient.NextAsync(m => m.Kind == "Delta");
            Assert.Equal(last + 1, delta.Sequence);
            last = delta.Sequence;
        }
    }

    [Fact]
    public async Task A_hub_client_can_subscribe_to_a_single_guest()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var hubClient = await rig.ConnectAsync();
        await hubClient.NextAsync(m => m.Kind == "Snapshot");
        var vmid = rig.Clusters.Only!.Current.View.Guests[0].Vmid;

        await InvokeAsync(hubClient, "Subscribe", "lab1", $"guest/{vmid}");

        var guestSnapshot = await hubClient.NextAsync(m => m.Kind == "Snapshot");
        Assert.Equal(vmid, Assert.Single(((ClusterView)guestSnapshot.Event!).Guests).Vmid);
    }

    [Theory]
    [InlineData("nowhere", "cluster", "CLUSTER_UNKNOWN")]
    [InlineData("lab1", "everything", "BAD_SCOPE")]
    [InlineData("lab1", "guest/abc", "BAD_SCOPE")]
    [InlineData(null, "node/pve1", "BAD_SCOPE")]
    public async Task An_invalid_subscription_returns_an_error_code(string? cluster, string scope, string code)
    {
        var rig = await shared.GetAsync(() => ClusterRig.StartAsync(1));
        var hubClient = await rig.ConnectAsync();

        await InvokeAsync(hubClient, "Subscribe", cluster, scope);

        Assert.Equal(code, (await hubClient.NextAsync(m => m.Kind == "Failed")).Cluster);
    }

    [Fact]
    public async Task Clicking_quickly_through_guests_is_not_rate_limited()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var hubClient = await rig.ConnectAsync();

        for (var i = 0; i < 40; i++)
        {
            var vmid = 100 + (i % 7);
            await InvokeAsync(hubClient, "Subscribe", "lab1", $"guest/{vmid}");
            foreach (var tab in (string[])["pending", "snapshots", "backups"])
            {
                await rig.RequestAsync($"/api/clusters/lab1/guests/{vmid}/{tab}");
            }
        }

        await InvokeAsync(hubClient, "Subscribe", "unknown", "cluster");
        Assert.Equal("CLUSTER_UNKNOWN", (await hubClient.NextAsync(m => m.Kind == "Failed")).Cluster);
    }

    [Fact]
    public async Task Resync_is_rate_limited()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var hubClient = await rig.ConnectAsync();

        for (var i = 0; i < 8; i++)
        {
            await InvokeAsync(hubClient, "Resync");
        }

        Assert.Equal("RATE_LIMITED", (await hubClient.NextAsync(m => m.Kind == "Failed")).Cluster);
    }

    [Fact]
    public async Task Revoking_a_session_closes_its_hub_connections()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var hubClient = await rig.ConnectAsync();
        await hubClient.NextAsync(m => m.Kind == "Snapshot");

        using var response = await rig.Server.SendAsync(
            HttpMethod.Post,
            "/api/auth/logout",
            rig.Signed.Access,
            rig.Signed.RefreshCookie,
            ("Origin", rig.Server.Address.GetLeftPart(UriPartial.Authority))
        );

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        await hubClient.Closed.WaitAsync(TestTimeout.Hang, Cancellation);
    }

    [Fact]
    public async Task An_unchanged_state_returns_304()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        // Paused, because node details that arrive in between would change the sequence number.
        using (var paused = await rig.RequestAsync(HttpMethod.Patch, "/api/clusters/lab1", new { paused = true }))
        {
            paused.EnsureSuccessStatusCode();
        }

        using var first = await rig.Server.SendAsync(HttpMethod.Get, "/api/clusters/lab1", rig.Signed.Access);
        using var second = await rig.Server.SendAsync(
            HttpMethod.Get,
            "/api/clusters/lab1",
            rig.Signed.Access,
            null,
            ("If-None-Match", first.Headers.ETag!.ToString())
        );

        Assert.Equal(HttpStatusCode.OK, first.StatusCode);
        Assert.Equal(HttpStatusCode.NotModified, second.StatusCode);
    }

    [Fact]
    public async Task Polling_stays_within_the_call_budget()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var cluster = rig.Clusters.Only!;
        var from = cluster.Current.View.Header.ObservedAt!.Value;
        await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt > from.AddMinutes(3));

        using var response = await rig.Server.SendAsync(
            HttpMethod.Get,
            "/api/clusters/lab1/observer",
            rig.Signed.Access
        );
        var usage = JsonDocument.Parse(await response.Content.ReadAsStringAsync(Cancellation)).RootElement;

        Assert.InRange(usage.GetProperty("calls").GetInt32(), 12, usage.GetProperty("budgetPerMinute").GetInt32());
    }

    private static Task InvokeAsync(TestHubClient hubClient, string method, params object?[] arguments) =>
        hubClient.Connection.InvokeCoreAsync(method, arguments, Cancellation);
}
