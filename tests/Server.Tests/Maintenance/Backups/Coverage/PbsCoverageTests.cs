using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Jarvis.Simulator.Pbs;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Two homelab clusters, <c>a</c> and <c>b</c>, with the same guest IDs on one backup server.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Backups)]
public sealed class PbsCoverageTests
{
    /// <summary>A VM whose job writes to the backup server.</summary>
    private const int Nextcloud = 120;

    /// <summary>A VM whose job writes to the NAS.</summary>
    private const int Immich = 111;

    /// <summary>A VM without backups.</summary>
    private const int CiRunner = 124;

    [Fact]
    public async Task Each_cluster_counts_only_its_own_namespace_and_a_sleeping_server_is_unknown()
    {
        await using var rig = await StartRigAsync();
        await using var pbs = await PbsHost.StartAsync(new(), rig.Cluster.Server.Time, ToolRig.Cancellation);
        var a = await AddClusterAsync(rig, pbs, "a", "site");
        var b = await AddClusterAsync(rig, pbs, "b", "site/b");
        var recently = rig.Cluster.Server.Time.GetUtcNow().AddHours(-1);
        pbs.AddSnapshot("main", "", "vm", "120", recently);
        pbs.AddSnapshot("offsite", "", "vm", "120", recently);
        pbs.AddSnapshot("main", "site", "ct", "120", recently);
        pbs.AddSnapshot("main", "site", "vm", "124", recently);
        var refreshPath = await ConnectAsync(rig, pbs);
        var stored = (
            await rig.GetFromProxmoxAsync("/nodes/atlas/storage/pbs/content?content=backup&vmid=120")
        ).GetArrayLength();
        Assert.Equal(("ok", stored), await ReadAsync(rig, "a", Nextcloud));

        // A failed verification in the child namespace affects only its cluster.
        pbs.Corrupt("main", "site/b", "vm", "120");
        await rig.SendAsync("{}", path: refreshPath);
        Assert.Equal(("ok", stored), await ReadAsync(rig, "a", Nextcloud));
        Assert.Equal(("damaged", stored - 1), await ReadAsync(rig, "b", Nextcloud));

        // A group that Proxmox VE hides belongs to another owner.
        Assert.Equal(("none", 0), await ReadAsync(rig, "a", CiRunner));

        pbs.Asleep = true;
        await WaitForOutageAsync(rig, a);
        await WaitForOutageAsync(rig, b);
        Assert.Equal(("unknown", 0), await ReadAsync(rig, "a", Nextcloud));
        Assert.Equal(("unknown", 0), await ReadAsync(rig, "b", CiRunner));
        Assert.Contains("pbs", GetReason(await ReadItemAsync(rig, "b", Nextcloud)), StringComparison.Ordinal);
        Assert.Equal("ok", (await ReadAsync(rig, "b", Immich)).State);
    }

    [Fact]
    public async Task Guests_with_the_same_ID_in_one_namespace_are_unknown()
    {
        await using var rig = await StartRigAsync();
        await using var pbs = await PbsHost.StartAsync(new(), rig.Cluster.Server.Time, ToolRig.Cancellation);
        await AddClusterAsync(rig, pbs, "a", "site");
        Assert.Equal("ok", (await ReadAsync(rig, "a", Nextcloud)).State);

        var b = await AddClusterAsync(rig, pbs, "b", "site");

        Assert.Equal("unknown", (await ReadAsync(rig, "a", Nextcloud)).State);
        Assert.Contains("own namespace", GetReason(await ReadItemAsync(rig, "b", Nextcloud)), StringComparison.Ordinal);
        Assert.Equal("ok", (await ReadAsync(rig, "a", Immich)).State);

        // The other cluster's outage does not make its backups this cluster's.
        var hostOfB = rig.Cluster.Simulators[^1];
        rig.Cluster.Simulators.Remove(hostOfB);
        await hostOfB.DisposeAsync();
        await rig.Cluster.WaitForViewAsync(b, view => view.Header.UnreachableSince is not null);
        Assert.Contains("own namespace", GetReason(await ReadItemAsync(rig, "a", Nextcloud)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_token_that_cannot_list_backups_is_unknown_until_the_backup_server_is_connected()
    {
        await using var rig = await StartRigAsync();
        await using var pbs = await PbsHost.StartAsync(new(), rig.Cluster.Server.Time, ToolRig.Cancellation);
        await AddClusterAsync(rig, pbs, "a", "site", DocumentedCommands.Get("monitor", "9"));
        var recently = rig.Cluster.Server.Time.GetUtcNow().AddHours(-1);
        pbs.AddSnapshot("main", "site", "vm", "124", recently, "ok");
        pbs.AddSnapshot("main", "site", "ct", "124", recently);
        pbs.AddSnapshot("main", "", "vm", "124", recently);
        Assert.Contains("VM.Backup", GetReason(await ReadItemAsync(rig, "a", CiRunner)), StringComparison.Ordinal);

        await ConnectAsync(rig, pbs);

        Assert.Equal(("ok", 1), await ReadAsync(rig, "a", CiRunner));
        Assert.Equal(
            JsonValueKind.String,
            (await ReadItemAsync(rig, "a", CiRunner)).GetProperty("lastVerifiedAt").ValueKind
        );
        Assert.Equal(("unknown", 0), await ReadAsync(rig, "a", Immich));
    }

    [Fact]
    public async Task An_unfinished_snapshot_is_neither_counted_nor_chosen_for_a_drill()
    {
        await using var rig = await StartRigAsync();
        var host = await SimulatorHost.StartAsync(
            new() { Scenario = "homelab", Listen = new(IPAddress.Loopback, 0) },
            rig.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        rig.Cluster.Simulators.Add(host);
        await rig.FaultAsync("backups-stored", "pbs", ("vmid", "120"), ("ages", "0.01"), ("bytes", "4096"));
        await rig.FaultAsync("backups-stored", "pbs", ("vmid", "124"), ("ages", "0.01"), ("bytes", "1"));
        await rig.Cluster.AddAsync("a", host);

        Assert.Equal(("ok", 1), await ReadAsync(rig, "a", Nextcloud));
        Assert.Equal(("none", 0), await ReadAsync(rig, "a", CiRunner));
        await rig.AssertRefusedAsync("test_restore", new { guest = CiRunner }, "no backup was found");
    }

    private static async Task<ToolRig> StartRigAsync() =>
        new() { Cluster = await ClusterRig.StartAsync([], [("Auth:AccessMinutes", "60")]) };

    private static async Task<LiveCluster> AddClusterAsync(
        ToolRig rig,
        PbsHost pbs,
        string key,
        string ns,
        string? tokenCommands = null
    )
    {
        var host = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "homelab",
                Listen = new(IPAddress.Loopback, 0),
                PveumCommands = tokenCommands,
            },
            rig.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        rig.Cluster.Simulators.Add(host);
        pbs.Attach(host, ns: ns);
        return await rig.Cluster.AddAsync(key, host, host.PveumToken);
    }

    /// <summary>Connects the backup server, and returns the path that refreshes it.</summary>
    private static async Task<string> ConnectAsync(ToolRig rig, PbsHost pbs)
    {
        var request = new
        {
            name = "pbs",
            address = pbs.Address,
            fingerprint = pbs.Fingerprint,
            token = pbs.Token,
        };
        var (status, server) = await rig.SendAsync(JsonSerializer.Serialize(request), path: "/api/pbs");
        Assert.Equal(HttpStatusCode.Created, status);
        return $"/api/pbs/{server.GetProperty("key")}/refresh";
    }

    private static Task<ClusterSnapshot> WaitForOutageAsync(ToolRig rig, LiveCluster cluster) =>
        rig.Cluster.WaitForViewAsync(cluster, view =>
            view.Storages.Any(s => s is { Id: "pbs", Status: not StorageStatus.Available })
        );

    private static string? GetReason(JsonElement item) => item.GetProperty("reason").GetString();

    private static async Task<(string? State, int Copies)> ReadAsync(ToolRig rig, string cluster, int vmid)
    {
        var item = await ReadItemAsync(rig, cluster, vmid);
        return (item.GetProperty("state").GetString(), item.GetProperty("copies").GetInt32());
    }

    private static async Task<JsonElement> ReadItemAsync(ToolRig rig, string cluster, int vmid) =>
        (await rig.Cluster.RequestAsync($"/api/backups/coverage?cluster={cluster}"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(item => item.GetProperty("vmid").GetInt32() == vmid);
}
