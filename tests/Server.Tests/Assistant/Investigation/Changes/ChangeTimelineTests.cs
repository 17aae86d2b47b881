using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Investigation;

[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class ChangeTimelineTests
{
    private const string Api = "/api/clusters/lab1/changes";

    [Fact]
    [CoversTools("get_change_timeline")]
    public async Task A_guest_timeline_has_configuration_changes_with_their_user_and_tasks()
    {
        await using var rig = await ToolRig.StartAsync();
        var first = await rig.Cluster.RequestAsync($"{Api}?vmid=105");
        Assert.Empty(GetEntries(first, "guestConfig"));
        Assert.Contains("starts at", first.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);

        await rig.AdvanceOneMinuteAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("cores", "3"), ("description", "root hunter2"));
        await rig.PostToProxmoxAsync("/nodes/pve3/qemu/105/status/start");
        await rig.AdvanceOneMinuteAsync();

        var result = (await rig.ReadAsync("get_change_timeline", new { guest = "spare" })).GetProperty("clusters")[0];
        Assert.Contains(GetEntries(result, "task"), entry => entry.GetProperty("taskType").GetString() == "qmstart");
        Assert.DoesNotContain("hunter2", result.GetRawText(), StringComparison.Ordinal);

        var store = rig.Cluster.Server.Services.GetRequiredService<ConfigVersionStore>();
        var stored = await store.GetLatestAsync("lab1", ConfigSubject.ForGuest(105), ToolRig.Cancellation);
        Assert.DoesNotContain("hunter2", stored!.Settings, StringComparison.Ordinal);

        var change = Assert.Single(GetEntries(await rig.Cluster.RequestAsync($"{Api}?vmid=105"), "guestConfig"));
        Assert.Contains("@", change.GetProperty("user").GetString(), StringComparison.Ordinal);
        Assert.Equal(JsonValueKind.Null, change.GetProperty("notBefore").ValueKind);
        Assert.Contains("cores: 3", change.GetProperty("diff").GetRawText(), StringComparison.Ordinal);
        Assert.Empty(GetEntries(await rig.Cluster.RequestAsync($"{Api}?vmid=100"), "guestConfig"));
    }

    [Fact]
    public async Task A_reported_change_has_its_user_and_appears_once_even_if_it_is_also_polled()
    {
        await using var rig = await ToolRig.StartAsync();
        var log = rig.Cluster.Server.Services.GetRequiredService<ISettingChangeLog>();
        var cluster = rig.Cluster.Clusters.Only!;
        var anna = new Caller.Operator
        {
            User = "anna",
            Role = Role.Admin,
            Session = "s1",
        };
        await rig.Cluster.RequestAsync(Api);
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=9"));

        await using (await log.BeginAsync(cluster, node: null, anna, ToolRig.Cancellation))
        {
            await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=3"));
            await RecordAsync(new("Changed the storage nfs.", []) { Storage = "nfs" });
        }

        await RecordAsync(new("Changed the pool lab.", [new("Comment", "old", "new")]));
        await RecordAsync(new("Added a firewall rule to spare (105).", []) { Vmid = 105 });
        await rig.AdvanceOneMinuteAsync();

        var all = await rig.Cluster.RequestAsync(Api);
        var storageUsers = GetEntries(all, "storageConfig").Select(entry => entry.GetProperty("user").GetString());
        Assert.Equal([null, "anna"], storageUsers.Order(StringComparer.Ordinal));
        Assert.Equal(2, GetEntries(all, "setting").Count);
        var pool = Assert.Single(GetEntries(all, "setting"), entry =>
            entry.GetProperty("vmid").ValueKind is JsonValueKind.Null
        );
        Assert.Equal("anna", pool.GetProperty("user").GetString());
        Assert.Contains("Comment: old", pool.GetProperty("diff").GetRawText(), StringComparison.Ordinal);
        var ofGuest = Assert.Single(GetEntries(await rig.Cluster.RequestAsync($"{Api}?vmid=105"), "setting"));
        Assert.Equal("Added a firewall rule to spare (105)", ofGuest.GetProperty("summary").GetString());
        Assert.Empty(GetEntries(await rig.Cluster.RequestAsync($"{Api}?vmid=100"), "setting"));

        Task RecordAsync(SettingChangeRecord change) => log.RecordAsync(cluster, change, anna, ToolRig.Cancellation);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_timeline_has_network_changes_and_rejects_invalid_queries()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.RequestAsync($"{Api}?node=pve1");
        await rig.SendToProxmoxAsync(HttpMethod.Post, "/nodes/pve1/network", ("iface", "vmbr9"), ("type", "bridge"));
        await rig.AdvanceOneMinuteAsync();

        var change = Assert.Single(GetEntries(await rig.Cluster.RequestAsync($"{Api}?node=pve1"), "networkConfig"));
        Assert.Equal("Network configuration of pve1 changed: vmbr9", change.GetProperty("summary").GetString());
        Assert.Empty(GetEntries(await rig.Cluster.RequestAsync($"{Api}?node=pve2"), "networkConfig"));

        (string Query, HttpStatusCode Status)[] invalid =
        [
            ("hours=0", HttpStatusCode.BadRequest),
            ("vmid=100&node=pve1", HttpStatusCode.BadRequest),
            ("vmid=999", HttpStatusCode.NotFound),
            ("node=pve9", HttpStatusCode.NotFound),
        ];
        foreach (var (query, status) in invalid)
        {
            using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, $"{Api}?{query}");
            Assert.Equal(status, response.StatusCode);
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_worker_records_versions_within_the_call_budget_and_they_expire()
    {
        const int maxCallsPerMinute = 30;
        const int maxMinutes = 30;
        await using var rig = await ToolRig.StartAsync();
        var services = rig.Cluster.Server.Services;
        var store = services.GetRequiredService<ConfigVersionStore>();
        var budget = services.GetRequiredService<ClusterClients>().Find(rig.Cluster.Clusters.Only!)!.Budget;
        var subject = ConfigSubject.ForGuest(105);
        using var worker = ActivatorUtilities.CreateInstance<ConfigTrackingWorker>(services);
        await worker.StartAsync(ToolRig.Cancellation);

        var deadline = rig.Cluster.Server.Time.GetUtcNow().AddMinutes(maxMinutes);
        while (await store.GetLatestAsync("lab1", subject, ToolRig.Cancellation) is null)
        {
            Assert.True(rig.Cluster.Server.Time.GetUtcNow() < deadline, "The worker recorded no version.");
            await rig.AdvanceOneMinuteAsync();
            Assert.InRange(budget.CallsInLastMinute, 0, maxCallsPerMinute);
        }

        await worker.StopAsync(ToolRig.Cancellation);
        await store.MaintainAsync([], deadline, ToolRig.Cancellation);
        Assert.NotNull(await store.GetLatestAsync("lab1", subject, ToolRig.Cancellation));
        await store.MaintainAsync([], deadline.AddDays(1) + ConfigVersionStore.Retention, ToolRig.Cancellation);
        Assert.Null(await store.GetLatestAsync("lab1", subject, ToolRig.Cancellation));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_reboot_is_listed_once_and_versions_are_deleted_with_their_cluster()
    {
        const string path = "/api/clusters/extra/changes?node=pve2&hours=1";
        await using var rig = await RemediationRig.StartAsync(level: 1);
        var simulator = await rig.Cluster.SimulateAsync(9);
        var cluster = await rig.Cluster.AddAsync("extra", simulator);
        await rig.WaitUntilAsync(() => cluster.Current.Node("pve2")?.StartedAt is not null, "the first poll");
        Assert.Empty(GetEntries(await rig.Cluster.RequestAsync(path), "reboot"));

        var rebootedAt = rig.Now;
        var parameters = new Dictionary<string, string> { ["seconds"] = "30" };
        await simulator.AddFaultAsync("node-reboot", "pve2", parameters, ToolRig.Cancellation);
        await rig.WaitUntilAsync(() => cluster.Current.Node("pve2")?.StartedAt > rebootedAt, "the reboot", 5);
        await rig.Cluster.RequestAsync(path);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 5);

        Assert.Single(GetEntries(await rig.Cluster.RequestAsync(path), "reboot"), entry =>
            entry.GetProperty("summary").GetString() == "Node pve2 booted"
        );

        await rig.SendAsync(HttpMethod.Delete, "/api/clusters/extra", null, HttpStatusCode.NoContent);
        var store = rig.Cluster.Server.Services.GetRequiredService<ConfigVersionStore>();
        var deadline = rig.Now.AddMinutes(30);
        while (await store.GetLatestAsync("extra", ConfigSubject.Storage, ToolRig.Cancellation) is not null)
        {
            Assert.True(rig.Now < deadline, "The versions were not deleted.");
            await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 10);
        }
    }

    private static List<JsonElement> GetEntries(JsonElement timeline, string kind) =>
        [
            .. timeline
                .GetProperty("entries")
                .EnumerateArray()
                .Where(entry => entry.GetProperty("kind").GetString() == kind),
        ];
}
