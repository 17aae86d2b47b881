using Jarvis.Maintenance.GuestChanges;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.GuestChanges;
using Jarvis.Simulator.Engine;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Operations.Guests;

[WithWorkers(WorkerGroups.Automation)]
public sealed class RestorePointExpiryTests
{
    private const string Web = "/nodes/pve1/qemu/100/snapshot";
    private const string Ci = "/nodes/pve3/qemu/104/snapshot";

    [Fact]
    [CoversTools(RestorePointTools.ToolName)]
    public async Task After_a_restart_the_gate_deletes_only_the_expired_restore_points()
    {
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [("Safety:ProtectedGuests:0", "100")]),
        };
        await rig.CreateSafetySnapshotAsync(100, "jarvis-protected", ChangeOutcome.Verified);
        await rig.CreateSafetySnapshotAsync(104, "jarvis-verified", ChangeOutcome.Verified);
        await rig.CreateSafetySnapshotAsync(104, "jarvis-reused", ChangeOutcome.Unchanged);
        await rig.CreateSafetySnapshotAsync(104, "jarvis-failed", ChangeOutcome.Unresolved);
        await rig.SendToProxmoxAsync(HttpMethod.Delete, $"{Ci}/jarvis-reused");
        await PassAsync(rig, TimeSpan.FromHours(1));
        await rig.RunInProxmoxAsync(Ci, ("snapname", "jarvis-reused"));
        await PassAsync(rig, TimeSpan.FromDays(2));
        Assert.Equal(3, (await rig.GetSnapshotNamesAsync(Ci)).Count);

        await rig.Cluster.RestartAsync();
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Header.ObservedAt is not null);
        await PassAsync(rig, TimeSpan.FromDays(1));

        Assert.Equal(["jarvis-failed", "jarvis-reused"], await rig.GetSnapshotNamesAsync(Ci));
        Assert.Equal(["jarvis-protected"], await rig.GetSnapshotNamesAsync(Web));
        AssertContainsAll(
            $"{await rig.Cluster.RequestAsync("/api/activity?limit=100")}",
            "Jarvis deleted the expired restore points of ci (104)"
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_verified_script_replaces_the_earlier_restore_point_and_the_history_drops_it()
    {
        await using var rig = await StartAsync();
        var first = await RunScriptAsync("Install the wiki");
        Assert.StartsWith("jarvis-install-the-wiki-", first.Snapshot, StringComparison.Ordinal);

        var second = await RunScriptAsync("Tune the wiki");

        Assert.Equal([second.Snapshot!], await rig.GetSnapshotNamesAsync(Web));
        var history = GuestChangeSupport.ParseChanges(
            await rig.Cluster.RequestAsync(GuestChangeSupport.GetHistoryPath(100))
        );
        Assert.Equal([second.Snapshot, null], history.Select(change => change.Snapshot));

        async Task<GuestChange> RunScriptAsync(string title)
        {
            var checks = new[] { GuestChangeSupport.Check("url", "http://127.0.0.1/") };
            var args = new
            {
                guest = 100,
                title,
                script = "true",
                checks,
            };
            await rig.WaitForSuccessAsync(await rig.ApproveAsync(GuestChangeSupport.ChangeTool, args));
            return (await rig.GetLatestChangeAsync(100)).Change;
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_history_offers_no_snapshot_that_a_user_has_deleted()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-bad-upgrade", "104");
        var failed = await UpdateAsync(
            rig,
            new
            {
                guest = 104,
                rollback = false,
                check_timeout_s = 30,
            }
        );

        await rig.RunAsync("delete_snapshot", new { guest = 104, name = failed.Snapshot }, confirmed: true);

        Assert.True(await WaitForEndAsync(rig, 104) is { State: GuestUpdateState.Failed, Snapshot: null });
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_backup_is_replaced_by_the_next_one_but_does_not_expire_as_the_last_of_its_guest()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Config["scsi0"] = "nfs:104/vm-104-disk-0.raw,size=1G");
        var first = await UpdateAsync(rig, new { guest = 104 });
        rig.AccessGuest(104, guest => guest.Packages = PackageState.Outdated);

        var second = await UpdateAsync(rig, new { guest = 104 });
        await PassAsync(rig, TimeSpan.FromDays(4));

        AssertResult(second, GuestUpdateState.Updated, $"Deleted the earlier backup {first.Backup}.");
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/content?content=backup&vmid=104");
        Assert.Equal(second.Backup, $"{Assert.Single(backups.EnumerateArray()).GetProperty("volid")}");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_backup_that_cannot_be_deleted_stays_protected()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Config["scsi0"] = "nfs:104/vm-104-disk-0.raw,size=1G");
        await UpdateAsync(rig, new { guest = 104 });
        rig.AccessGuest(104, guest => guest.Packages = PackageState.Outdated);
        await rig.ApproveAsync(Tool, new { guest = 104 });
        var running = await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Verify && update.IsUnfinished());

        // The first request removes the protection, and the second one is the deletion.
        foreach (var node in (string[])["pve1", "pve2", "pve3"])
        {
            var path = $"/nodes/{node}/storage/nfs/content/";
            await rig.FaultAsync("errors", "*", ("path", path), ("status", "403"), ("nth", "2"));
        }

        var second = await WaitForAsync(rig, update => update.Id == running.Id && !update.IsUnfinished());

        AssertResult(second, GuestUpdateState.Updated, "Could not delete the earlier restore points.");
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/content?content=backup&vmid=104");
        Assert.Equal(["1", "1"], backups.EnumerateArray().Select(backup => $"{backup.GetProperty("protected")}"));
    }

    /// <summary>Jumps ahead, and then gives the expiry its next turn.</summary>
    internal static async Task PassAsync(ToolRig rig, TimeSpan duration)
    {
        var time = rig.Cluster.Server.Time;
        foreach (var jump in (TimeSpan[])[duration, TimeSpan.FromHours(1)])
        {
            await rig.JumpToAsync(rig.GetNow() + jump);
            await time.RunForAsync(TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(3));
        }

        rig.Cluster.Signed = await rig.Cluster.Server.SignInDirectlyAsync();
    }
}
