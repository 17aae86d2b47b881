using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>Snapshots on LVM-thin, of the running VM 104 (ci) on pve3.</summary>
public sealed class BlockingSnapshotTests
{
    private const string Own = "jarvis-00000001";
    private const string Snapshots = "/nodes/pve3/qemu/104/snapshot";
    private static readonly object Migration = new { guest = 104, target_node = "pve1" };

    [Fact]
    public async Task A_migration_deletes_the_restore_point_of_a_verified_change_and_its_plan_lists_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own, ChangeOutcome.Verified);

        var cluster = rig.Cluster.Clusters.Only!.Key;
        var picker = await rig.Cluster.RequestAsync($"/api/clusters/{cluster}/guests/104/migration-targets");
        Assert.True(picker.GetProperty("targets")[0].GetProperty("available").GetBoolean());
        foreach (var tool in new[] { "evacuate_node", "maintain_node" })
        {
            var (_, preview) = await rig.PreviewAsync(tool, new { node = "pve3" });
            var change = preview.GetProperty("plan").GetProperty("changes")[0];
            Assert.Equal(($"{Own} of ci (104)", "deleted"), (Read(change, "what"), Read(change, "after")));
        }

        Assert.Equal([Own], await rig.GetSnapshotNamesAsync(Snapshots));
        await rig.RunAsync("migrate_guest", Migration, confirmed: true);

        Assert.Empty(await rig.GetSnapshotNamesAsync("/nodes/pve1/qemu/104/snapshot"));
        var records = rig.Cluster.Server.Services.GetRequiredService<ManagedSnapshotStore>();
        Assert.Empty(await records.ListAllAsync(cluster, ToolRig.Cancellation));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_drain_deletes_an_unverified_or_superseded_restore_point_with_a_warning(bool hasFailed)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own, hasFailed ? ChangeOutcome.Unresolved : ChangeOutcome.Unverified);
        if (hasFailed)
        {
            await rig.CreateSafetySnapshotAsync(104, "jarvis-00000002", ChangeOutcome.Verified);
        }

        var plan = await rig.PlanTextAsync("evacuate_node", new { node = "pve3" });
        await rig.RunAsync("migrate_guest", Migration, confirmed: true);

        Assert.Contains($"Deleting {Own} of ci (104) removes the rollback of 1 change", plan, StringComparison.Ordinal);
        Assert.Empty(await rig.GetSnapshotNamesAsync("/nodes/pve1/qemu/104/snapshot"));
    }

    [Fact]
    public async Task The_restore_point_of_a_failed_change_is_named_as_the_cause()
    {
        const string Cause =
            $"Jarvis keeps the snapshot {Own} for a change that is running or has failed. Wait for a running change. "
            + "After a failure, repair the guest or roll it back, and then delete the snapshot on its Snapshots tab.";
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own, ChangeOutcome.Unresolved);
        await rig.AssertRefusedAsync("migrate_guest", Migration, Cause);

        var plan = await rig.PlanTextAsync("evacuate_node", new { node = "pve3" });

        Assert.Contains(Cause, plan, StringComparison.Ordinal);
        Assert.Equal([Own], await rig.GetSnapshotNamesAsync(Snapshots));
    }

    /// <summary>The VM ci-runner (124) has more vCPUs than the node pico, and would fit on atlas.</summary>
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_snapshot_is_named_as_the_cause_whatever_another_node_lacks()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "homelab" });
        await rig.CreateSafetySnapshotAsync(124, Own, ChangeOutcome.Unresolved);

        var plan = await rig.PlanTextAsync("evacuate_node", new { node = "hermes" });

        var warning = Assert.Single(plan.Split('\n'), line =>
            line.StartsWith("ci-runner (124)", StringComparison.Ordinal)
        );
        Assert.Contains($"Jarvis keeps the snapshot {Own}", warning, StringComparison.Ordinal);
        Assert.DoesNotContain("vCPUs", warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_snapshot_of_a_user_is_never_deleted_whatever_its_name()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own);
        await rig.RunAsync("create_snapshot", new { guest = 104, name = "jarvis-00000002" });

        await rig.AssertRefusedAsync("migrate_guest", Migration, "and not jarvis-00000002.");

        // The user replaces Jarvis's snapshot with one of the same name.
        await rig.RunAsync("delete_snapshot", new { guest = 104, name = "jarvis-00000002" }, confirmed: true);
        await rig.RunAsync("delete_snapshot", new { guest = 104, name = Own }, confirmed: true);
        await rig.RunInProxmoxAsync(Snapshots, ("snapname", Own));

        await rig.AssertRefusedAsync("migrate_guest", Migration, "Delete the snapshot first.");
        Assert.Equal([Own], await rig.GetSnapshotNamesAsync(Snapshots));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_approval_does_not_cover_a_snapshot_that_was_created_after_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.CreateSafetySnapshotAsync(104, Own);
        var (status, waiting) = await rig.CallAsync("migrate_guest", Migration);
        Assert.Equal(HttpStatusCode.Accepted, status);
        await rig.CreateSafetySnapshotAsync(104, "jarvis-00000002");

        (status, _) = await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve" });

        Assert.Equal(HttpStatusCode.Conflict, status);
        Assert.Equal([Own, "jarvis-00000002"], await rig.GetSnapshotNamesAsync(Snapshots));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_drain_deletes_no_snapshot_of_a_schedule_but_reports_a_deleted_restore_point()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync(Snapshots, ("snapname", "auto-1"));
        var cluster = rig.Cluster.Clusters.Only!;
        var client = rig.Cluster.Server.Services.GetRequiredService<TargetResolver>().GetClient(cluster);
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

        await rig.AssertRefusedAsync("migrate_guest", Migration, "Delete the snapshot first.");
        await rig.RunAsync("delete_snapshot", new { guest = 104, name = "auto-1" }, confirmed: true);
        await rig.CreateSafetySnapshotAsync(104, Own);

        var run = await rig.RunAsync("evacuate_node", new { node = "pve3" }, confirmed: true);

        var step = run.GetProperty("result")
            .GetProperty("guests")
            .EnumerateArray()
            .Single(g => Read(g, "name") == "ci");
        Assert.Equal(("done", Own), (Read(step, "outcome"), step.GetProperty("deletedSnapshots")[0].GetString()));
        Assert.Empty(await rig.GetSnapshotNamesAsync($"/nodes/{Read(step, "target")}/qemu/104/snapshot"));
    }

    private static string? Read(JsonElement element, string name) => element.GetProperty(name).GetString();
}
