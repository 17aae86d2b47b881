using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Maintenance.Backups;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Changes that an administrator makes in Proxmox, including the options of Proxmox VE 9.3.</summary>
[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Backups)]
public sealed class OrdinaryChangeTests
{
    [Theory]
    [InlineData(20, null)]
    [InlineData(10, "Warning")]
    [InlineData(2, "Critical")]
    public async Task The_own_token_is_reported_before_it_expires(int days, string? severity)
    {
        await using var lab = await CheckHarness.StartAsync();
        var expiry = lab.Rig.Server.Time.GetUtcNow().AddDays(days).ToUnixTimeSeconds();
        await lab.Tools.PutToProxmoxAsync(
            "/access/users/root@pam/token/sim",
            ("expire", expiry.ToString(CultureInfo.InvariantCulture))
        );

        var alert = (await lab.RunBackgroundAsync()).SingleOrDefault(c => c.Kind is TokenExpiryCheck.Kind);

        Assert.Equal(severity, alert?.Severity.ToString());
    }

    [Fact]
    public async Task A_stalled_status_daemon_is_restarted_without_ssh_after_an_approval()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.Tools.SetKeywordAsync();
        await rig.FaultAsync("pvestatd-stalled", "pve2");

        var incident = await rig.WaitForIncidentAsync("node/pve2", i => i.Proposal is not null, step: 5);
        await rig.ApproveAsync(incident.Id, HostRig.Keyword);
        var ended = await rig.WaitForIncidentAsync("node/pve2", i => !i.IsOpen, step: 5);

        Assert.Equal("Restart pvestatd on pve2", incident.Proposal!.Description);
        Assert.Equal(IncidentState.Resolved, ended.State);
    }

    [Fact]
    public async Task A_negative_node_rule_forbids_the_nodes_that_it_lists()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PostToProxmoxAsync(
            "/cluster/ha/rules",
            ("rule", "away"),
            ("type", "node-affinity"),
            ("affinity", "negative"),
            ("resources", "vm:100"),
            ("nodes", "pve3"),
            ("strict", "1")
        );
        await rig.AdvanceOneMinuteAsync();

        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 100, target_node = "pve3" },
            "the HA rule away forbids pve3"
        );
        Assert.Contains(
            "pve2",
            await rig.PlanTextAsync("migrate_guest", new { guest = 100, target_node = "pve2" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Rule away: never on pve3",
            (await rig.Cluster.RequestAsync("/api/clusters/lab1/guests/100/ha")).ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_enforced_range_of_unique_ids_holds_for_deletions_restores_and_restore_tests()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/cluster/options", ("next-id", "lower=100,upper=5000,enforce=1,unique=1"));

        await rig.AssertRefusedAsync(
            "clone_guest",
            new
            {
                guest = 900,
                name = "copy",
                new_vmid = 6000,
            },
            "not below the upper boundary 5000"
        );
        var drill = await rig.WaitForSuccessAsync(
            (await rig.CallAsync("test_restore", new { guest = 101 }, confirmed: true, respondAsync: true)).Answer
        );
        await rig.RunApprovedAsync(new { guest = 105, confirm_name = "spare" });
        var deleted = Assert.Single(await rig.ListDeletedAsync()).GetProperty("id").GetString();

        Assert.InRange(drill.GetProperty("result").GetProperty("temporaryVmid").GetInt32(), 2549, 4999);
        Assert.Contains(
            "gets the ID 107",
            await rig.PlanTextAsync("restore_deleted_guest", new { id = deleted }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_container_is_known_by_its_uid_unless_it_got_that_later()
    {
        const string Created = "ctime=1700000000";

        Assert.NotEqual(Identify($"{Created},uid=aaaa"), Identify($"{Created},uid=bbbb"));
        Assert.Equal(Identify(""), Identify("rtime=1731600000123,uid=aaaa"));

        static string Identify(string meta) =>
            GuestMarks
                .From(
                    new Dictionary<string, string>
                    {
                        ["rootfs"] = "local:1",
                        ["net0"] = "hwaddr=AA",
                        ["meta"] = meta,
                    }
                )
                .Hash;
    }
}
