using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupCoverageApiTests
{
    [Fact]
    public async Task Coverage_follows_backup_tasks_and_storage_outages()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Clusters.Only!;
        var initial = await ReadAsync(rig);
        Assert.Equal([100, 101, 102, 103, 104, 105, 106], initial.Keys.Order());
        Assert.Equal(("ok", "none"), (GetText(initial[101], "state"), GetText(initial[103], "state")));

        await rig.RunAsync("backup_guest", new { guest = 103, storage = "nfs" });
        await rig.Cluster.WaitForViewAsync(cluster, view => HasBackupTask(view, "103", TaskState.Ok));
        var saved = (await ReadAsync(rig))[103];
        Assert.Equal(
            ("ok", "ok", "nfs", 1),
            (
                GetText(saved, "state"),
                GetText(saved, "lastResult"),
                GetText(saved, "storage"),
                saved.GetProperty("copies").GetInt32()
            )
        );
        Assert.True(saved.GetProperty("sizeBytes").GetInt64() > 0);

        await rig.FaultAsync("backup-fail", "106", ("error", "no space left"));
        await rig.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "106"), ("storage", "nfs"));
        await rig.Cluster.WaitForViewAsync(cluster, view => HasBackupTask(view, "106", TaskState.Failed));
        var failed = (await ReadAsync(rig))[106];
        Assert.Equal("failed", GetText(failed, "state"));
        Assert.Contains("no space left", GetText(failed, "reason"), StringComparison.Ordinal);

        await rig.FaultAsync("storage-offline", "nfs");
        await rig.Cluster.WaitForViewAsync(cluster, view =>
            view.Storages.Any(s => s is { Id: "nfs", Status: not StorageStatus.Available })
        );
        Assert.All((await ReadAsync(rig)).Values, item =>
        {
            Assert.Equal("unknown", GetText(item, "state"));
            Assert.Contains("nfs", GetText(item, "reason"), StringComparison.Ordinal);
        });

        var actions = await rig.Cluster.RequestAsync("/api/audit/actions?result=succeeded&channel=rest");
        var action = Assert.Single(actions.GetProperty("items").EnumerateArray());
        Assert.Equal(
            ("backup_guest", "succeeded", "yellow"),
            (GetText(action, "tool"), GetText(action, "result"), GetText(action, "tier"))
        );
    }

    private static bool HasBackupTask(ClusterView view, string vmid, TaskState state) =>
        view.Tasks.Any(task => task.Type == "vzdump" && task.Target == vmid && task.State == state);

    private static string? GetText(JsonElement item, string name) => item.GetProperty(name).GetString();

    private static async Task<Dictionary<int, JsonElement>> ReadAsync(ToolRig rig) =>
        (await rig.Cluster.RequestAsync("/api/backups/coverage?cluster=lab1"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(item => item.GetProperty("vmid").GetInt32());
}
