using System.Net;
using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.StartPages;

[WithWorkers(WorkerGroups.All)]
public sealed class StatusApiTests
{
    [Fact]
    public async Task A_key_reads_the_summary_within_its_role_and_scope()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var viewer = await AddKeyAsync(rig, "viewer", "viewer");
        var operatorKey = await AddKeyAsync(rig, "operator", "operator");
        var scoped = await AddKeyAsync(rig, "scoped", "operator", new { pools = (string[])["prod"] });
        var scans = rig.Cluster.Server.Services.GetRequiredService<HealthScanWorker>();
        var scan = scans.ScanAsync(requested: true, TestContext.Current.CancellationToken);
        Assert.True(await rig.Cluster.Server.Time.RunUntilAsync(scan, TimeSpan.FromSeconds(1)));
        await rig.Tools.CallAsync("stop_vm", new { guest = 104 }, bearer: operatorKey);

        // The clock stands still, so a request that called Proxmox would not end.
        await rig.FaultAsync("slow", "*", ("seconds", "60"));
        var all = await GetAsync(rig, viewer);
        var own = await GetAsync(rig, scoped);

        Assert.Equal(
            ("3", "3", "7", "null"),
            (Get(all, "nodesOnline"), Get(all, "nodesTotal"), Get(all, "guestsTotal"), Get(all, "pendingApprovals"))
        );
        Assert.Equal(
            scans.Recommendations.Open.Count(recommendation => recommendation.Kind is HealthScan.UpdatesKind),
            all.GetProperty("nodesWithUpdates").GetInt32()
        );
        Assert.Equal("1", Get(await GetAsync(rig, operatorKey), "pendingApprovals"));
        Assert.Equal(
            ("2", "0", "null"),
            (Get(own, "guestsTotal"), Get(own, "pendingApprovals"), Get(own, "nodesWithUpdates"))
        );
        Assert.Equal(
            Get(all, "guestsRunning"),
            Get(await GetAsync(rig, viewer, $"?cluster={rig.Lab}"), "guestsRunning")
        );
        await GetAsync(rig, viewer, "?cluster=other", HttpStatusCode.NotFound);
        using var keyInUrl = await rig.Cluster.Server.SendAsync(
            HttpMethod.Get,
            $"/api/status?access_token={viewer}",
            null
        );
        Assert.Equal(HttpStatusCode.Unauthorized, keyInUrl.StatusCode);
    }

    [Theory]
    [InlineData(true, "0")]
    [InlineData(false, "null")]
    public async Task An_empty_update_list_counts_only_with_a_repository(bool hasRepository, string expected)
    {
        await using var rig = await RemediationRig.StartAsync(level: 0);
        var cluster = rig.Cluster.Simulators[0].Cluster;
        using (cluster.Enter())
        {
            foreach (var node in (string[])["pve1", "pve2", "pve3"])
            {
                cluster.GetNode(node).Updates.Clear();
            }

            cluster.GetNode("pve2").Repositories.RemoveAll(_ => !hasRepository);
        }

        var scans = rig.Cluster.Server.Services.GetRequiredService<HealthScanWorker>();
        var scan = scans.ScanAsync(requested: true, TestContext.Current.CancellationToken);
        Assert.True(await rig.Cluster.Server.Time.RunUntilAsync(scan, TimeSpan.FromSeconds(1)));

        var status = await GetAsync(rig, await AddKeyAsync(rig, "viewer", "viewer"));

        Assert.Equal(expected, Get(status, "nodesWithUpdates"));
    }

    [Fact]
    public async Task An_unreachable_cluster_has_no_figures()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        var key = await AddKeyAsync(rig, "viewer", "viewer");

        await rig.FaultAsync("reset", "*");
        await rig.WaitUntilAsync(() => rig.Snapshot.View.Header.UnreachableSince is not null, "the outage");
        var status = await GetAsync(rig, key);

        Assert.Contains(status.GetText("health"), (string[])["unknown", "critical"]);
        Assert.StartsWith(
            "The cluster has been unreachable since",
            status.GetText("summary"),
            StringComparison.Ordinal
        );
        Assert.All(["nodesOnline", "guestsRunning", "cpuPercent", "storagePercent", "guestsBackedUp"], field =>
            Assert.Equal("null", Get(status, field))
        );
        Assert.NotEqual("0", Get(status, "problems"));
    }

    private static string Get(JsonElement status, string field) => status.GetProperty(field).GetRawText();

    private static async Task<string> AddKeyAsync(RemediationRig rig, string name, string role, object? scope = null) =>
        await ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            (await rig.Cluster.Server.SignInAsync()).Access,
            new
            {
                name,
                role,
                ceiling = "green",
                scope,
            }
        );

    private static async Task<JsonElement> GetAsync(
        RemediationRig rig,
        string key,
        string query = "",
        HttpStatusCode expected = HttpStatusCode.OK
    )
    {
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, $"/api/status{query}", bearer: key);
        Assert.Equal(expected, response.StatusCode);
        return JsonElement.Parse(await response.Content.ReadAsStringAsync(RemediationRig.Cancellation));
    }
}
