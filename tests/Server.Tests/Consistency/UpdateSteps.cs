using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Maintenance.Updates;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Updates and migrates ci (104). Only for fixed sequences: the other steps expect it on pve3.</summary>
internal static class UpdateSteps
{
    private const int Ci = 104;
    private const string Target = "pve2";

    public static async Task<string?> UpdateAsync(ConsistencyWorld world)
    {
        GuestUpdateRig.AssertResult(await RunUpdateAsync(world), GuestUpdateState.Updated);
        return "a user updates ci (104)";
    }

    public static async Task<string?> MigrateAsync(ConsistencyWorld world)
    {
        world.Rig.Simulator.Cluster.Read(cluster =>
        {
            StartOnTarget(cluster);
            return true;
        });

        Assert.True(await world.TryRunAsync("migrate_guest", new { guest = Ci, target_node = Target }));

        await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(30), 3);
        var row = Assert.Single(await world.ListAsync("/api/activity?limit=1000"), row =>
            row.GetProperty("events").ListStrings().Contains($"Start of ci (104) finished on {Target}.")
        );
        Assert.StartsWith("admin migrated ci (104)", row.GetText("text"), StringComparison.Ordinal);
        return "a user migrates ci (104)";
    }

    public static async Task<string?> RollBackUpdateAsync(ConsistencyWorld world)
    {
        world.Faulted.Add(ResourceRef.Guest(Ci));
        var fault = await world.Rig.FaultAsync("guest-bad-upgrade", $"{Ci}");
        var apps = world.Rig.Simulator.Cluster.Read(cluster => cluster.Guests[Ci].Apps);
        GuestUpdateRig.ListenOnLoopback(world.Rig.Tools, Ci);
        GuestUpdateRig.AssertResult(await RunUpdateAsync(world), GuestUpdateState.RolledBack);
        world.Rig.Simulator.Cluster.Read(cluster => cluster.Guests[Ci].Apps = apps);
        await world.Rig.RemoveFaultAsync(fault);
        await world.Rig.AdvanceAsync(TimeSpan.FromMinutes(4), 5);
        return "an update breaks ci (104), and is rolled back";
    }

    public static async Task<string?> BreakAppAfterRollbackAsync(ConsistencyWorld world)
    {
        var step = await AppSteps.BreakAsync(world, "app-exit", Ci);
        await world.Rig.AdvanceAsync(TimeSpan.FromMinutes(2), 5);
        var problem = Assert.Single(await world.ListAsync($"/api/problems?target={ResourceRef.Guest(Ci)}"));
        Assert.DoesNotContain("package update", problem.GetText("cause") ?? "", StringComparison.Ordinal);
        return step;
    }

    private static async Task<GuestUpdate> RunUpdateAsync(ConsistencyWorld world)
    {
        var arguments = new { guest = Ci, check_timeout_s = 60 };
        var run = await world.TryApproveAsync(GuestUpdateRig.Tool, arguments);
        var auditId = Assert.NotNull(run).GetText("auditId");
        var updates = await world.GetAsync("/api/guest-updates");
        return updates
            .Deserialize(GuestUpdatesJson.Default.GuestUpdateList)!
            .Items.Single(update => update.AuditId == auditId);
    }

    /// <summary>During a live migration, Proxmox starts the VM on the target node with a task of root's.</summary>
    private static void StartOnTarget(VirtualCluster cluster)
    {
        if (cluster.Guests[Ci].Lock is "migrate")
        {
            cluster.Tasks.Launch(cluster.Nodes[Target], "qmstart", $"{Ci}", "root@pam", run => run.Complete());
        }
        else
        {
            cluster.ScheduleAfter(TimeSpan.FromSeconds(1), () => StartOnTarget(cluster));
        }
    }
}
