using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class AuditCheckTests
{
    /// <summary>The kinds that <see cref="ScanRulesTests"/> and the tests of backups, watchers and updates cover.</summary>
    private static readonly string[] UsageKinds =
    [
        "no-backup",
        "backup-job-no-copy",
        "backup-earlier-guest",
        "backup-of-restore-test",
        "crashes",
        "updates",
        "clock",
        "fills",
        "lone-disks",
        "old-snapshot",
        "schedule-keeps-snapshots",
        "oversized",
        "starved",
        "broken-reference",
        "no-watcher",
        "jarvis-update",
        "jarvis-update-unknown",
    ];

    public static TheoryData<string, string, string> Firing =>
        [.. AuditCases.All.Select(c => (c.Kind, c.Target, c.Fires))];

    public static TheoryData<string, string, string> Passing =>
        [.. AuditCases.All.Select(c => (c.Kind, c.Target, c.Passes))];

    [Theory]
    [MemberData(nameof(Firing))]
    public void A_check_fires(string kind, string target, string patch)
    {
        var recommendation = Assert.Single(Evaluate(patch).Recommendations, f => f.Kind == kind);

        Assert.Equal(target, recommendation.Target);
        Assert.NotEmpty(recommendation.Evidence);
        Assert.EndsWith(".", recommendation.Impact, StringComparison.Ordinal);
        Assert.False(string.IsNullOrWhiteSpace(recommendation.Fix));
    }

    [Fact]
    public void Every_kind_has_the_remedy_that_its_row_promises()
    {
        var missing =
            from cases in AuditCases.All.GroupBy(c => c.Kind)
            let recommendations = cases
                .SelectMany(c => Evaluate(c.Fires).Recommendations.Where(f => f.Kind == c.Kind))
                .ToList()
            from type in Remedy.All[cases.Key].Select(row => row.Type).Distinct()
            where
                type switch
                {
                    RemedyType.Button => recommendations.TrueForAll(f => f.Proposal is null && f.Proposals.Count == 0),
                    RemedyType.Command => recommendations.TrueForAll(f => f.Commands.Count == 0),
                    _ => false,
                }
            select $"{cases.Key}: {type}";

        Assert.True(!missing.Any(), string.Join(", ", missing));
    }

    [Theory]
    [InlineData("guest-no-autostart", "update_guest")]
    [InlineData("guest-copy-autostart", "update_guest")]
    [InlineData("guest-unused-disk", "attach_disk")]
    [InlineData("backup-disk-excluded", "include_disk_in_backup")]
    [InlineData("vm-iothread-ignored", "update_guest")]
    [InlineData("vm-iso-mounted", "eject_iso")]
    [InlineData("vm-legacy-cpu", "update_guest")]
    [InlineData("vm-no-agent", "update_guest")]
    [InlineData("vm-no-discard", "update_disk")]
    [InlineData("vm-no-efi-disk", "set_firmware")]
    [InlineData("vm-no-kvm", "update_guest")]
    [InlineData("vm-no-tpm", "set_firmware")]
    [InlineData("vm-pending-changes", "revert_pending_changes")]
    [InlineData("vm-too-many-cpus", "update_guest")]
    [InlineData("vm-unsafe-cache", "update_disk")]
    public void A_recommendation_that_a_setting_fixes_proposes_that_change(string kind, string tool)
    {
        var patch = AuditCases.All.First(c => c.Kind == kind).Fires;

        var recommendation = Assert.Single(Evaluate(patch).Recommendations, f => f.Kind == kind);

        Assert.Equal(tool, (recommendation.Proposal ?? recommendation.Proposals[0]).Tool);
    }

    [Theory]
    [MemberData(nameof(Passing))]
    public void A_check_runs_and_does_not_fire(string kind, string target, string patch)
    {
        var outcome = Evaluate(patch);

        Assert.True(outcome.Checked.Contains((kind, target)));
        Assert.DoesNotContain(outcome.Recommendations, f => f.Kind == kind);
    }

    [Theory]
    [InlineData("vault", false)]
    [InlineData("other", true)]
    public void A_storage_may_be_disabled_if_its_server_is_sometimes_off(string sometimesOff, bool isReported)
    {
        var facts = AuditFixture.Create(
            "'/cluster/backup':[{'id':'a','storage':'vault'}],"
                + "'/storage':[{'storage':'vault','type':'pbs','content':'backup','disable':1}]"
        );

        var outcome = AuditEvaluator.Evaluate(facts with { SometimesOffStorages = [sometimesOff] });

        Assert.Equal(
            isReported,
            outcome.Recommendations.Any(recommendation => recommendation.Kind is "backup-job-storage")
        );
    }

    [Fact]
    public void Every_kind_has_a_check_a_description_and_test_cases()
    {
        var checks = AuditCheck.All.Select(check => check.Kind).ToList();

        Assert.Equal(checks.Order(), AuditCases.All.Select(c => c.Kind).Distinct().Order());
        Assert.Equal(checks.Concat(UsageKinds).Order(), RecommendationKind.All.Keys.Order());
        Assert.InRange(RecommendationKind.All.Count, 60, int.MaxValue);
    }

    [Theory]
    [InlineData("notfound", "Use the no-subscription repository")]
    [InlineData("active", "Use the enterprise repository")]
    public void The_fix_for_a_missing_repository_follows_the_subscription(string status, string expected)
    {
        var facts = AuditFixture.Create(
            $"'/nodes/pve1/apt/repositories':{{'files':[]}},'/nodes/pve1/subscription':{{'status':'{status}'}}"
        );

        var missing = AuditEvaluator.Evaluate(facts).Recommendations.Single(r => r.Kind is "repository-missing");

        Assert.Equal(expected, missing.Proposal?.Description);
    }

    [Theory]
    [InlineData("notfound", "ceph-squid-no-subscription", "Use the no-subscription repository")]
    [InlineData("active", "ceph-squid-enterprise", "Use the enterprise repository")]
    [InlineData("notfound", "ceph-tentacle-no-subscription", null)]
    [InlineData("active", "ceph-tentacle-enterprise", null)]
    public void A_missing_Ceph_repository_has_a_fix_only_if_Proxmox_can_add_it(
        string status,
        string handle,
        string? expected
    )
    {
        var facts = AuditFixture.Create(
            "'/nodes/pve1/apt/versions':[{'Package':'ceph','CurrentState':'Installed','OldVersion':'19.2.3-pve2'}],"
                + $"'/nodes/pve1/apt/repositories':{{'standard-repos':[{{'handle':'{handle}'}}]}},"
                + $"'/nodes/pve1/subscription':{{'status':'{status}'}}"
        );

        var missing = AuditEvaluator.Evaluate(facts).Recommendations.Single(r => r.Kind is "repository-missing-ceph");

        Assert.Equal(expected, missing.Proposal?.Description);
    }

    [Fact]
    public void A_node_whose_repositories_fail_or_are_unknown_does_not_count_as_supplied()
    {
        var facts = AuditFixture.Create(AuditFixture.WithEnterpriseRepository(), "'/nodes/pve2/apt/versions':null");

        Assert.Equal(["node/pve3"], RepositoryChecks.FindSuppliedNodes(facts));
    }

    [Fact]
    public void A_well_configured_cluster_has_no_recommendations() => Assert.Empty(Evaluate().Recommendations);

    [Fact]
    public void A_stock_install_with_many_default_VMs_has_six_recommendations_and_one_per_node()
    {
        var facts = AuditFixture.Create(
            "'/cluster/backup':[],'/access/tfa':[],'/cluster/firewall/options':{'enable':null}",
            string.Join(
                ',',
                Enumerable.Range(1, 3).Select(node => AuditFixture.WithEnterpriseRepository($"pve{node}"))
            ),
            "'guest/100':{'agent':null,'onboot':null,'scsi0':'local-lvm:vm-100-disk-0,iothread=1','net0':'virtio,bridge=vmbr0'}"
        );
        var guests = Enumerable
            .Range(100, 40)
            .Select(vmid => facts.View.Guests[0] with { Vmid = vmid, MaxMemory = 1 << 29 })
            .ToList();
        var responses = facts.Responses.ToDictionary();
        guests.ForEach(guest => responses[AuditFacts.GetTarget(guest)] = facts.Responses[AuditFixture.Vm]);

        var recommendations = AuditEvaluator
            .Evaluate(facts with { View = facts.View with { Guests = guests }, Responses = responses })
            .Recommendations;

        Assert.Equal(
            [
                "backup-no-job",
                "root-no-tfa",
                "firewall-disabled",
                .. Enumerable.Repeat("repository-needs-subscription", 3),
                "guest-no-autostart",
                "vm-no-agent",
                "vm-no-discard",
            ],
            recommendations.Select(f => f.Kind)
        );
        var agent = recommendations.Single(f => f.Kind == "vm-no-agent");
        Assert.Equal("Guest agent is disabled: 40 guests.", agent.Summary);
        Assert.Equal("15 more", agent.Evidence[AuditEvaluator.MaxEvidence].Value);
    }

    [Fact]
    public void Without_data_no_check_fires_and_none_passes_for_the_cluster_or_a_node()
    {
        var outcome = AuditEvaluator.Evaluate(
            AuditFixture.Create() with
            {
                Responses = new Dictionary<string, ApiValue>(),
            }
        );

        Assert.Empty(outcome.Recommendations);
        Assert.All(outcome.Checked, key => Assert.StartsWith("guest/", key.Target, StringComparison.Ordinal));
        Assert.False(outcome.Checked.Contains(("container-privileged", AuditFixture.Container)));
    }

    [Fact]
    public void A_guest_that_the_token_cannot_see_is_not_reported_as_removed()
    {
        var facts = AuditFixture.Create("'/cluster/backup':[{'id':'a','vmid':'999'}]") with { SeesAllGuests = false };

        Assert.DoesNotContain(AuditEvaluator.Evaluate(facts).Checked, key => key.Kind == "backup-job-removed-guest");
    }

    [Fact]
    public void A_VM_is_checked_by_its_current_values_and_lists_pending_keys()
    {
        var config = AuditReader.ToVmConfig(
            AuditFixture.Parse(
                "[{'key':'cores','value':2,'pending':4},{'key':'agent','pending':'1'},{'key':'name','value':'web'},"
                    + "{'key':'ide2','value':'none','delete':1}]"
            )
        );

        Assert.Equal(("2", false), (config["cores"].Text, config["agent"].Exists));
        Assert.Equal(["agent", "cores", "ide2"], config[AuditFacts.PendingKeys].Words);
    }

    private static AuditOutcome Evaluate(params string[] patches) =>
        AuditEvaluator.Evaluate(AuditFixture.Create(patches));
}
