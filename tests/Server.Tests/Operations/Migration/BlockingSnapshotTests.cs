using System.Net;
using System.Text.Json;
using Jarvis.Server.Operations.Snapshots;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Migration;

/// <summary>Snapshots on LVM-thin, of the running VM 104 (ci) on pve3.</summary>
public sealed class BlockingSnapshotTests
{
    private const string Own = "jarvis-00000001";
    private const string Snapshots = "/nodes/pve3/qemu/104/snapshot";
    private const string Offer = "Jarvis created it. Turn on “Delete snapshots” to delete it first.";
    private static readonly object Migration = new { guest = 104, target_node = "pve1" };
    private static readonly object MigrationWithDeletion = new
    {
        guest = 104,
        target_node = "pve1",
        delete_snapshots = true,
    };

    [Fact]
    public async Task A_migration_offers_to_delete_a_snapshot_of_Jarvis_and_does_so_only_on_request()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own);

        await rig.AssertRefusedAsync("migrate_guest", Migration, $"it has a snapshot ({Own}) on local-lvm");
        Assert.Contains(
            Offer,
            await rig.PlanTextAsync("evacuate_node", new { node = "pve3" }),
            StringComparison.Ordinal
        );
        var cluster = rig.Cluster.Clusters.Only!.Key;
        var picker = await rig.Cluster.RequestAsync($"/api/clusters/{cluster}/guests/104/migration-targets");
        var target = picker.GetProperty("targets")[0];
        Assert.False(target.GetProperty("available").GetBoolean());
        Assert.Equal(Own, target.GetProperty("blockingSnapshots")[0].GetString());
        foreach (var tool in new[] { "evacuate_node", "maintain_node" })
        {
            var (_, preview) = await rig.CallAsync(tool, new { node = "pve3", delete_snapshots = true }, dryRun: true);
            var change = preview.GetProperty("plan").GetProperty("changes")[0];
            Assert.Equal(($"{Own} of ci (104)", "deleted"), (Read(change, "what"), Read(change, "after")));
        }

        using (rig.Cluster.Server.Services.GetRequiredService<ManagedSnapshotService>().Reserve(cluster, 104))
        {
            await rig.AssertRefusedAsync("migrate_guest", MigrationWithDeletion, "A running update may need to roll");
        }

        Assert.Equal([Own], await rig.GetSnapshotNamesAsync(Snapshots));
        await rig.RunAsync("migrate_guest", MigrationWithDeletion, confirmed: true);

        Assert.Empty(await rig.GetSnapshotNamesAsync("/nodes/pve1/qemu/104/snapshot"));
        var records = rig.Cluster.Server.Services.GetRequiredService<ManagedSnapshotStore>();
        Assert.Empty(await records.ListAllAsync(cluster, ToolRig.Cancellation));
    }

    [Fact]
    public async Task The_chat_says_how_to_request_the_deletion()
    {
        await using var rig = await LlmRig.StartAsync();
        await rig.Tools.CreateSafetySnapshotAsync(104, Own);

        var answer = await rig.AskAsync("migrate 104 to pve1", provider: "built-in");

        Assert.Contains(
            "repeat the request with “and delete the snapshots”",
            Read(answer, "text"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_snapshot_of_a_user_is_never_deleted_whatever_its_name()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own);
        await rig.RunAsync("create_snapshot", new { guest = 104, name = "jarvis-00000002" });

        await rig.AssertRefusedAsync("migrate_guest", MigrationWithDeletion, "did not create jarvis-00000002.");

        // The user replaces Jarvis's snapshot with one of the same name.
        await rig.RunAsync("delete_snapshot", new { guest = 104, name = "jarvis-00000002" }, confirmed: true);
        await rig.RunAsync("delete_snapshot", new { guest = 104, name = Own }, confirmed: true);
        await rig.RunInProxmoxAsync(Snapshots, ("snapname", Own));

        await rig.AssertRefusedAsync("migrate_guest", MigrationWithDeletion, "Delete the snapshot first.");
        Assert.Equal([Own], await rig.GetSnapshotNamesAsync(Snapshots));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_approval_does_not_cover_a_snapshot_that_was_created_after_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own);
        var (status, waiting) = await rig.CallAsync("migrate_guest", MigrationWithDeletion);
        Assert.Equal(HttpStatusCode.Accepted, status);
        await rig.CreateSafetySnapshotAsync(104, "jarvis-00000002");

        (status, _) = await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve" });

        Assert.Equal(HttpStatusCode.Conflict, status);
        Assert.Equal([Own, "jarvis-00000002"], await rig.GetSnapshotNamesAsync(Snapshots));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_drain_deletes_a_scheduled_snapshot_and_reports_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync(Snapshots, ("snapname", "auto-1"));
        var cluster = rig.Cluster.Clusters.Only!;
        var client = rig
            .Cluster.Server.Services.GetRequiredService<Server.Clusters.Actions.TargetResolver>()
            .GetClient(cluster);
        var records = rig.Cluster.Server.Services.GetRequiredService<ManagedSnapshotStore>();
        await rig.WithClockAsync(
            records.RecordAsync(
                client,
                cluster.Key,
                cluster.Current.Guest(104)!,
                "auto-1",
                "nightly",
                ToolRig.Cancellation
            )
        );

        var run = await rig.RunAsync("evacuate_node", new { node = "pve3", delete_snapshots = true }, confirmed: true);

        var step = run.GetProperty("result")
            .GetProperty("guests")
            .EnumerateArray()
            .Single(g => Read(g, "name") == "ci");
        Assert.Equal(("done", "auto-1"), (Read(step, "outcome"), step.GetProperty("deletedSnapshots")[0].GetString()));
        Assert.Empty(await rig.GetSnapshotNamesAsync($"/nodes/{Read(step, "target")}/qemu/104/snapshot"));
    }

    private static string? Read(JsonElement element, string name) => element.GetProperty(name).GetString();
}
