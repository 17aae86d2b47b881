using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Monitoring.Reports;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Between two health checks, a recommendation follows its guests.</summary>
public sealed class RecommendationRendererTests
{
    private const string NoAgent = "vm-no-agent";
    private const string NoEfiDisk = "vm-no-efi-disk";

    [Fact]
    public void A_renamed_guest_has_its_new_name_in_the_summary_the_evidence_and_the_button()
    {
        var facts = CreateFacts(2);
        var renamed = facts.View.Guests.Select(guest => guest.Vmid == 100 ? guest with { Name = "shop" } : guest);

        var own = Render(Find(facts, NoEfiDisk), facts, renamed);
        var merged = Render(Find(facts, NoAgent), facts, renamed);

        Assert.Equal("UEFI without an EFI disk: shop (100).", own.Summary);
        Assert.Equal("Add an EFI disk to shop (100)", own.Proposal?.Description);
        Assert.Equal(["shop (100)", "web (101)"], merged.Evidence.Select(item => item.Label));
    }

    [Fact]
    public void A_deleted_guest_leaves_the_count_the_evidence_and_the_buttons()
    {
        var facts = CreateFacts(2);
        var remaining = facts.View.Guests.Skip(1);

        var merged = Render(Find(facts, NoAgent), facts, remaining);

        Assert.Equal(("Guest agent is disabled: 1 guest.", false), (merged.Summary, merged.IsObsolete));
        Assert.Equal("web (101)", Assert.Single(merged.Evidence).Label);
        Assert.Equal("Enable the guest agent for web (101)", Assert.Single(merged.ListFixes()).Description);
        Assert.True(Render(Find(facts, NoEfiDisk), facts, remaining).IsObsolete);
    }

    [Fact]
    public void A_button_for_all_guests_drops_the_deleted_ones_and_the_rest_is_counted_again()
    {
        var facts = CreateFacts(40);
        var stored = Find(facts, NoAgent).WithFixes([new("add_to_backup_job", """{"guests":[100,101,139]}""", "Add")]);

        var merged = Render(stored, facts, facts.View.Guests.Where(guest => guest.Vmid is not (100 or 139)));

        Assert.Equal("Guest agent is disabled: 38 guests.", merged.Summary);
        Assert.Equal((25, "14 more"), (merged.Evidence.Count, merged.Evidence[^1].Value));
        Assert.Equal("""{"guests":[101]}""", merged.Proposal?.Arguments);
    }

    [Theory]
    [InlineData(RecommendationState.New, true)]
    [InlineData(RecommendationState.Dismissed, false)]
    public void Without_any_of_its_guests_only_an_ignored_summary_stays(RecommendationState state, bool isObsolete)
    {
        var facts = CreateFacts(2);

        Assert.Equal(isObsolete, Render(Find(facts, NoAgent) with { State = state }, facts, []).IsObsolete);
    }

    [Fact]
    public void A_cluster_that_has_not_been_polled_has_lost_no_guest()
    {
        var stored = Find(CreateFacts(2), NoEfiDisk);

        Assert.Equal(stored, RecommendationRenderer.Render(stored, new(CreateCluster(), AuditFixture.Now)));
    }

    [Theory]
    [InlineData("web (100) exited with code (101).", "shop (100) exited with code (101).")]
    [InlineData("VM 100 (100), VM web (100)", "shop (100), VM shop (100)")]
    public void Only_the_given_guests_are_renamed_in_an_earlier_text(string text, string expected)
    {
        var view = CreateFacts(2).View;
        var cluster = CreateCluster();
        cluster.Publish(view with { Guests = [view.Guests[0] with { Name = "shop" }, view.Guests[1]] });

        Assert.Equal(expected, GuestMentionFinder.UpdateNames(text, cluster, AuditFixture.Now, vmid => vmid == 100));
    }

    [Fact]
    public void The_row_that_sums_up_a_group_is_not_counted_as_a_guest()
    {
        var own = Find(CreateFacts(2), NoEfiDisk) with { Kind = "no-backup", Rank = 2 };
        Recommendation[] rows =
        [
            own,
            own with
            {
                Target = "guest/101",
            },
            own with
            {
                Kind = "backup-guest-no-job",
                Rank = 4,
                Target = "cluster",
            },
        ];

        var groups = WeeklyReportBuilder.Group(rows, AuditFixture.Now);

        Assert.Equal(2, Assert.Single(WeeklyReportBuilder.Recommend(groups)).Count);
    }

    [Theory]
    [InlineData("guest.migrated", 100, "guest-missing-bridge", true)]
    [InlineData("guest.migrated", 101, "guest-missing-bridge", false)]
    [InlineData("guest.migrated", 100, "guest-copy-autostart", false)]
    [InlineData("guest.renamed", 100, "guest-copy-autostart", true)]
    [InlineData("guest.destroyed", 101, "guest-copy-autostart", true)]
    [InlineData("guest.destroyed", 102, "guest-copy-autostart", false)]
    public void A_verdict_that_depends_on_a_node_or_another_guest_is_checked_again(
        string eventType,
        int vmid,
        string kind,
        bool expected
    )
    {
        var facts = CreateFacts(2);
        var found = Find(facts, NoEfiDisk) with { Kind = kind, Evidence = [new("same name as", "web (101)")] };

        var stored = RecommendationRenderer.AddMentions(found, new ClusterSnapshot(0, facts.View));

        Assert.Equal(expected, RecommendationRecheckWorker.MayChange(eventType, vmid, stored));
    }

    [Fact]
    public void A_user_with_a_scope_gets_no_evidence_that_names_another_guest()
    {
        var facts = CreateFacts(2);
        var found = Find(facts, NoEfiDisk) with
        {
            Evidence = [new("same IP address as", "web (101)"), new("bios", "ovmf")],
        };
        IProjectedEntry<Recommendation> stored = RecommendationRenderer.AddMentions(
            found,
            new ClusterSnapshot(0, facts.View)
        );

        Assert.Equal("bios", Assert.Single(stored.WithoutDiagnosis().Evidence).Label);
    }

    /// <summary>VMs from 100 on, each without a guest agent and an EFI disk.</summary>
    private static AuditFacts CreateFacts(int guestCount)
    {
        var facts = AuditFixture.Create("'guest/100':{'agent':null,'bios':'ovmf'}");
        var guests = Enumerable
            .Range(100, guestCount)
            .Select(vmid => facts.View.Guests[0] with { Vmid = vmid })
            .ToList();
        var responses = facts.Responses.ToDictionary();
        guests.ForEach(guest => responses[AuditFacts.GetTarget(guest)] = facts.Responses[AuditFixture.Vm]);
        return facts with { View = facts.View with { Guests = guests }, Responses = responses };
    }

    private static Recommendation Find(AuditFacts facts, string kind) =>
        RecommendationRenderer.AddMentions(
            AuditEvaluator.Evaluate(facts).Recommendations.First(recommendation => recommendation.Kind == kind),
            new ClusterSnapshot(0, facts.View)
        );

    private static Recommendation Render(Recommendation stored, AuditFacts facts, IEnumerable<GuestView> guests)
    {
        var cluster = CreateCluster();
        cluster.Publish(facts.View with { Guests = [.. guests] });
        return RecommendationRenderer.Render(stored, new(cluster, AuditFixture.Now));
    }

    private static LiveCluster CreateCluster() => new(new("lab", "Lab", false, ClusterOrigin.Configuration), 10);
}
