using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Backup monitoring against the simulator.</summary>
[WithWorkers(WorkerGroups.Assistant)]
public sealed class BackupCheckTests
{
    [Fact]
    public async Task A_dead_nightly_job_is_reported_although_retention_has_thinned_its_backups()
    {
        await using var lab = await CheckHarness.StartAsync();
        var ages = Enumerable
            .Range(20, 7)
            .Concat([33, 40, 47, 54])
            .Concat(Enumerable.Range(0, 12).Select(month => 84 + (month * 30)));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", string.Join(',', ages)));

        var alert = Assert.Single(await lab.RunBackgroundAsync());

        Assert.Equal(
            (AlertKinds.BackupOverdue, "guest/102", AlertSeverity.Critical),
            (alert.Kind, alert.Target, alert.Severity)
        );
    }

    [Fact]
    public async Task An_offline_node_does_not_hide_old_backups_and_its_storage_is_listed_as_unchecked()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "100"), ("ages", "9,10,11,12,13"));
        await lab.FaultAsync("node-off", "pve3");
        await lab.AdvanceAsync(TimeSpan.FromSeconds(20));

        var alert = Assert.Single(await lab.RunBackgroundAsync());

        Assert.Equal((AlertKinds.BackupOverdue, "guest/100"), alert.Key);
        var items = (await lab.Rig.RequestAsync("/api/monitor/unchecked")).GetProperty("items").EnumerateArray();
        Assert.Equal(
            [("node/pve3", false), ("storage/pve3/local", false)],
            items.Select(item => (item.GetProperty("target").GetString()!, item.GetProperty("isError").GetBoolean()))
        );
    }

    [Fact]
    public async Task A_failed_listing_neither_clears_nor_raises_a_backup_alert()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "100"), ("ages", "9,10,11"));
        await lab.FaultAsync("backups-stored", "local", ("vmid", "101"), ("ages", "40,41"));
        Assert.Equal([(AlertKinds.BackupOverdue, "guest/100")], (await lab.RunBackgroundAsync()).Select(c => c.Key));

        await lab.FaultAsync("errors", "*", ("path", "/nodes/pve1/storage/nfs"));
        await lab.AdvanceAsync(TimeSpan.FromSeconds(31));

        Assert.Equal([(AlertKinds.BackupOverdue, "guest/100")], (await lab.RunBackgroundAsync()).Select(c => c.Key));
        Assert.Equal([("storage/nfs", true)], lab.Unchecked.Select(item => (item.Target, item.IsError)));
    }

    [Fact]
    public async Task A_container_backup_with_the_same_ID_is_not_a_backup_of_the_VM()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "104"), ("type", "lxc"), ("ages", "9,10,11"));

        Assert.Empty(await lab.RunBackgroundAsync());
        var report = await lab.Tools.ReadAsync("get_backups");
        Assert.Contains(
            104,
            report.GetProperty("withoutBackup").EnumerateArray().Select(g => g.GetProperty("vmid").GetInt32())
        );
        Assert.Empty(
            (await lab.Rig.RequestAsync("/api/clusters/lab1/guests/104/backups")).GetProperty("items").EnumerateArray()
        );
    }

    [Fact]
    public async Task Failed_verification_is_critical_when_no_other_backup_is_left()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "0.2,1.2"), ("verification", "failed"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "101"), ("ages", "0.2"), ("verification", "failed"));
        await lab.FaultAsync("backups-stored", "local", ("vmid", "101"), ("ages", "0.5"));

        var alerts = await lab.RunBackgroundAsync();

        Assert.All(alerts, alert => Assert.Equal(BackupDamageCheck.VerificationKind, alert.Kind));
        Assert.Equal(
            [
                ("storage/nfs", AlertSeverity.Critical),
                ("guest/101", AlertSeverity.Warning),
                ("guest/102", AlertSeverity.Critical),
            ],
            alerts.Select(a => (a.Target, a.Severity))
        );
        Assert.Contains(
            "failed verification",
            await lab.ChatAsync("when was db last backed up?"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_early_failure_in_a_long_job_is_reported_for_its_guest()
    {
        await using var lab = await CheckHarness.StartAsync("fleet", nodes: 1, guests: 30);
        var view = lab.Cluster.Current.View;
        var guests = view.Guests.Where(g => !g.Template).Select(g => g.Vmid).ToList();
        var storage = view.Storages.Where(s => s.Content.Contains("backup")).MaxBy(s => s.Total)!.Name;
        await lab.FaultAsync("backup-fail", $"{guests[0]}");
        var node = view.Nodes[0].Name;
        var upid = await lab.Tools.PostToProxmoxAsync(
            $"/nodes/{node}/vzdump",
            ("vmid", string.Join(',', guests)),
            ("storage", storage)
        );
        for (var step = 0; view.Tasks.All(t => t.Upid != upid || t.EndedAt is null); step++)
        {
            Assert.True(step < 40, "The backup job did not end.");
            view = await lab.AdvanceAsync(TimeSpan.FromMinutes(10));
        }

        var log = await lab.Tools.GetFromProxmoxAsync(
            $"/nodes/{node}/tasks/{Uri.EscapeDataString(upid!)}/log?limit=5000"
        );
        Assert.True(log.GetArrayLength() > 600, $"The log has only {log.GetArrayLength()} lines.");
        Assert.Contains(
            (AlertKinds.BackupFailed, $"guest/{guests[0]}"),
            (await lab.RunRoutineAsync()).Select(c => c.Key)
        );
    }

    [Fact]
    public async Task A_job_that_fails_before_its_first_guest_is_reported_until_the_same_job_succeeds()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.Tools.PostToProxmoxAsync("/nodes/pve1/vzdump", ("vmid", "101,999"), ("storage", "nfs"));
        await lab.AdvanceAsync(TimeSpan.FromSeconds(20));
        Assert.Equal([(AlertKinds.BackupFailed, "node/pve1")], (await lab.RunRoutineAsync()).Select(c => c.Key));

        await lab.Tools.PostToProxmoxAsync("/nodes/pve1/vzdump", ("vmid", "101,102"), ("storage", "local"));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Equal([(AlertKinds.BackupFailed, "node/pve1")], (await lab.RunRoutineAsync()).Select(c => c.Key));

        await lab.Tools.PostToProxmoxAsync("/nodes/pve1/vzdump", ("vmid", "101,102"), ("storage", "nfs"));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(await lab.RunRoutineAsync());
    }

    [Fact]
    public async Task A_stopped_VM_stays_stopped_during_its_backup()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.Tools.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "nfs"));
        await lab.AdvanceAsync(CheckHarness.ListCycle);

        var listed = (await lab.Tools.GetFromProxmoxAsync("/cluster/resources?type=vm"))
            .EnumerateArray()
            .Single(g => g.GetProperty("vmid").GetInt32() == 105);
        Assert.Equal("prelaunch", listed.GetProperty("status").GetString());
        Assert.Equal(GuestStatus.Stopped, lab.Cluster.Current.Guest(105)!.Status);
        Assert.Equal(
            "stopped",
            (await lab.Tools.ReadAsync("get_guest_status", new { guest = 105 })).GetProperty("status").GetString()
        );
    }
}
