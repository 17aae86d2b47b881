using System.Reflection;
using System.Text.Json;
using Jarvis.Maintenance.Updates;
using Jarvis.Platform.Demo;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.GuestChanges;
using Jarvis.Simulator;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>
/// A lab that runs on the defaults. It is the embedded simulator, in whose containers commands need no SSH: dns (101) has
/// a bind mount, db (102) a snapshot of a user, and ci (104) a local disk, whose snapshots block a migration.
/// </summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class EightWeeksTests
{
    private const string Site = "/etc/nginx/conf.d/shop.conf";
    private static readonly int[] Guests = [101, 102, 104];
    private static readonly string[] DrainedNodes = ["pve3"];
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    [Fact]
    public async Task Nothing_is_refused_because_of_restore_points_and_their_number_does_not_grow()
    {
        await using var rig = await StartAsync();
        try
        {
            await LiveAsync(rig);
        }
        finally
        {
            // The server owns the simulator.
            rig.Cluster.Simulators.Clear();
        }
    }

    private static async Task LiveAsync(ToolRig rig)
    {
        rig.ConfigureAsRoot(101, ("mp0", "/tank/zones,mp=/zones"));
        await rig.SetKeywordAsync();
        var updates = new { selector = new { names = Guests } };
        await ApproveAsync(
            rig,
            "create_schedule",
            ScheduleTestSupport.Request(GuestUpdate.ToolName, updates, "0 12 * * 2")
        );

        for (var week = 1; week <= 8; week++)
        {
            TestContext.Current.TestOutputHelper!.WriteLine($"Week {week}");
            await UpdateOnScheduleAsync(rig, week);
            Assert.Equal(["101 backup", "102 jarvis-update", "104 jarvis-update"], ListLeftovers(rig));

            var files = new[] { GuestChangeSupport.Edit(Site, null, $"# week {week}") };
            await ApproveAsync(
                rig,
                GuestChangeSupport.ChangeTool,
                new
                {
                    guest = 100,
                    title = "Edit the site",
                    files,
                }
            );
            var (_, backup) = await rig.CallAsync(
                "backup_guest",
                new
                {
                    guest = 101,
                    storage = "nfs",
                    prune = true,
                },
                confirmed: true,
                respondAsync: true
            );
            await FinishAsync(rig, backup);
            if (week % 4 == 0)
            {
                await RebootNodeAsync(rig);
                Assert.Equal(["101 backup", "102 jarvis-update"], ListLeftovers(rig));
            }

            await RestorePointExpiryTests.PassAsync(rig, TimeSpan.FromDays(3));
            Assert.Empty(ListLeftovers(rig));
        }

        Assert.Equal(["before-upgrade"], await rig.GetSnapshotNamesAsync("/nodes/pve2/qemu/102/snapshot"));
    }

    private static async Task<ToolRig> StartAsync()
    {
        var cluster = await ClusterRig.StartAsync(
            [],
            [
                ("Demo:Scenario", "three-nodes"),
                ("Demo:AdminPort", "0"),
                ("Auth:AccessMinutes", "60"),
                ("Safety:PlanSeconds", "40"),
                ("Wake:Nodes:0:Address", "127.0.0.1"),
                ("Wake:Nodes:0:Port", $"{TestPorts.Next()}"),
            ],
            sharesClockWithDemo: true
        );
        var demo = cluster.Server.Services.GetRequiredService<DemoSimulator>();
        var fields = typeof(DemoSimulator).GetFields(BindingFlags.Instance | BindingFlags.NonPublic);
        cluster.Simulators.Add(fields.Select(field => field.GetValue(demo)).OfType<SimulatorHost>().Single());
        return new() { Cluster = cluster };
    }

    private static async Task UpdateOnScheduleAsync(ToolRig rig, int week)
    {
        Array.ForEach(Guests, vmid => rig.AccessGuest(vmid, guest => guest.Packages = PackageState.Outdated));
        var schedule = Assert.Single(await rig.GetStore().ListAsync(ToolRig.Cancellation));
        await rig.JumpToAsync(schedule.NextRunAt!.Value.AddMinutes(-1));

        ScheduleTestSupport.AssertSucceeded(await rig.FinishRunsAsync(week));

        rig.Cluster.Signed = await rig.Cluster.Server.SignInDirectlyAsync();
        var history = (await rig.Cluster.RequestAsync("/api/guest-updates"))
            .Deserialize(GuestUpdatesJson.Default.GuestUpdateList)!
            .Items;
        Assert.Equal(week * Guests.Length, history.Count);
        Assert.All(history, update => Assert.True(update.State is GuestUpdateState.Updated, update.Message));
        Assert.Equal(Guests.Length, history.Count(update => (update.Snapshot ?? update.Backup) is not null));
    }

    /// <summary>The embedded simulator cannot install packages on a node. The drain is what restore points can block.</summary>
    private static async Task RebootNodeAsync(ToolRig rig)
    {
        var args = new
        {
            nodes = DrainedNodes,
            upgrade = false,
            only_if_needed = false,
        };
        var plan = await rig.PlanTextAsync("rolling_update", args);
        Assert.Contains("Delete 1 restore point", plan, StringComparison.Ordinal);

        await ApproveAsync(rig, "rolling_update", args);

        rig.AccessGuest(104, guest => Assert.True(guest.Running));
    }

    private static async Task ApproveAsync(ToolRig rig, string tool, object args) =>
        await FinishAsync(rig, await rig.ApproveAsync(tool, args));

    private static async Task FinishAsync(ToolRig rig, JsonElement run)
    {
        Assert.True(run.TryGetProperty("outcome", out _), $"{run}");
        var deadline = rig.GetNow().AddMinutes(55);
        var result = await rig.WaitForRunAsync(run, Step, beforeStep: () =>
        {
            Assert.True(rig.GetNow() < deadline, $"The run did not end: {run}");
            return Task.CompletedTask;
        });
        Assert.True($"{result.GetProperty("outcome")}" is "completed", $"{result}");
        rig.Cluster.Signed = await rig.Cluster.Server.SignInDirectlyAsync();
    }

    /// <summary>Lists the snapshots of Jarvis, without their random suffix, and all protected backups.</summary>
    private static List<string> ListLeftovers(ToolRig rig) =>
        rig
            .Cluster.Simulators[0]
            .Cluster.Read(cluster =>
            {
                var snapshots =
                    from guest in cluster.Guests
                    from snapshot in guest.Value.Snapshots
                    where snapshot.Name.StartsWith("jarvis-", StringComparison.Ordinal)
                    select $"{guest.Key} {snapshot.Name[..^5]}";
                var backups =
                    from volume in cluster.Storages.Values.SelectMany(storage => storage.Volumes)
                    where volume.Protected
                    select $"{volume.VmId} backup";
                return snapshots.Concat(backups).Order(StringComparer.Ordinal).ToList();
            });
}
