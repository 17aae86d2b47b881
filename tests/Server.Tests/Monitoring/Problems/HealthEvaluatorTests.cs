using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Monitoring.Reports;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class HealthEvaluatorTests
{
    private static readonly ClusterView Healthy = Readings.EmptyView with
    {
        Header = Readings.EmptyView.Header with { ObservedAt = Readings.Start, Quorate = true },
        Nodes = [TrackerHarness.CreateNode("pve1"), TrackerHarness.CreateNode("pve2")],
        Guests = [TrackerHarness.CreateGuest(101), TrackerHarness.CreateGuest(102, "pve2")],
    };

    [Fact]
    public void A_cluster_is_healthy_only_after_the_first_checks()
    {
        Assert.Equal(
            (HealthLevel.Healthy, "All is well: 2 nodes online, 2 guests running."),
            Evaluate(Inputs(Healthy))
        );
        Assert.Equal(
            (HealthLevel.Checking, "The first checks have not finished yet."),
            Evaluate(Inputs(Healthy) with { FirstChecksFinished = false })
        );
    }

    [Fact]
    public void A_cluster_that_cannot_be_judged_is_unknown()
    {
        var header = Healthy.Header;
        HealthInputs[] cases =
        [
            Inputs(Healthy) with
            {
                IsPaused = true,
            },
            Inputs(Healthy) with
            {
                IsStoreUnavailable = true,
            },
            Inputs(Readings.EmptyView),
            Inputs(Healthy with { Nodes = [] }),
            Inputs(Healthy with { Header = header with { UnreachableSince = Readings.Start } }),
            Inputs(Healthy with { Header = header with { Quorate = null } }),
            Inputs(Healthy with { Header = header with { Access = new(true, false, true, ["VM.Audit"], []) } }),
        ];

        Assert.All(cases, inputs => Assert.Equal(HealthLevel.Unknown, Evaluate(inputs).Level));
    }

    [Fact]
    public void Lost_quorum_comes_first_and_guests_of_an_offline_node_are_not_counted()
    {
        var view = Healthy with
        {
            Header = Healthy.Header with { Quorate = false },
            Nodes =
            [
                TrackerHarness.CreateNode("pve1"),
                TrackerHarness.CreateNode("pve2") with
                {
                    Status = NodeStatus.Offline,
                },
            ],
            Guests = [TrackerHarness.CreateGuest(102, "pve2") with { Status = GuestStatus.Unknown }],
        };

        Assert.Equal((HealthLevel.Critical, "The cluster has no quorum. 1 more problem."), Evaluate(Inputs(view)));
    }

    [Fact]
    public void Faults_in_the_snapshot_count_before_an_alert_is_raised()
    {
        var view = Healthy with
        {
            Nodes = [TrackerHarness.CreateNode("pve1"), TrackerHarness.CreateNode("pve2") with { Missing = true }],
            Guests =
            [
                TrackerHarness.CreateGuest(101) with
                {
                    Status = GuestStatus.Paused,
                    Halt = "io-error",
                },
                TrackerHarness.CreateGuest(102) with
                {
                    Status = GuestStatus.Paused,
                    Halt = "paused",
                },
                TrackerHarness.CreateGuest(103) with
                {
                    Status = GuestStatus.Unknown,
                },
            ],
            Storages = [UnknownStorage("nas", null), UnknownStorage("pve2/local", "pve2")],
        };

        Assert.Equal(
            [
                (HealthLevel.Critical, "guest-101 (101) is halted by an I/O error"),
                (HealthLevel.Warning, "Node pve2 is no longer listed by Proxmox"),
                (HealthLevel.Warning, "guest-103 (103) is in an unknown state"),
                (HealthLevel.Warning, "Storage nas could not be checked completely"),
            ],
            HealthEvaluator.Evaluate(Inputs(view)).Problems.Select(problem => (problem.Level, problem.Title))
        );
    }

    [Fact]
    public void An_acknowledged_and_silenced_alert_still_counts_and_its_text_stays_out_of_the_summary()
    {
        var alert = CreateAlert(AlertKinds.BackupFailed, "guest/101") with
        {
            AcknowledgedBy = "anna",
            SilencedUntil = Readings.Start.AddDays(1),
        };

        var health = HealthEvaluator.Evaluate(Inputs(Healthy) with { Alerts = [alert] });

        Assert.Equal(HealthLevel.Warning, health.State.Level);
        Assert.Equal("guest-101 (101) has a failed backup.", health.State.Summary);
        Assert.Equal(alert.Summary, Assert.Single(health.Problems).Detail);
    }

    [Fact]
    public void An_alert_and_its_consequences_are_one_problem()
    {
        var view = Healthy with
        {
            Nodes =
            [
                TrackerHarness.CreateNode("pve1"),
                TrackerHarness.CreateNode("pve2") with
                {
                    Status = NodeStatus.Offline,
                },
            ],
        };
        var cause = CreateAlert(AlertKinds.NodeOffline, "node/pve2");
        var consequence = CreateAlert(AlertKinds.GuestUnreachable, "guest/102") with { Cause = cause.Id };

        var state = HealthEvaluator.Evaluate(Inputs(view) with { Alerts = [cause, consequence] }).State;

        Assert.Equal((1, 2), (state.ProblemCount, state.AlertCount));
    }

    [Fact]
    public void Counts_are_totals_when_the_list_is_limited()
    {
        var alerts = Enumerable
            .Range(1000, 814)
            .Select(id => CreateAlert(AlertKinds.BackupOverdue, $"guest/{id}"))
            .ToList();

        var health = HealthEvaluator.Evaluate(Inputs(Healthy) with { Alerts = alerts });

        Assert.Equal((814, 814), (health.State.ProblemCount, health.State.AlertCount));
        Assert.Equal(HealthEvaluator.MaxListed, health.Problems.Count);
        Assert.EndsWith("813 more problems.", health.State.Summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, HealthLevel.Healthy)]
    [InlineData(true, HealthLevel.Warning)]
    public void An_unchecked_item_is_always_counted_but_only_an_error_is_a_fault(bool isError, HealthLevel expected)
    {
        var item = new UncheckedItem("lab", "node/pve1", "disks", "reason", Readings.Start, Readings.Start, isError);

        var state = HealthEvaluator.Evaluate(Inputs(Healthy) with { Unchecked = [item] }).State;

        Assert.Equal((expected, 1), (state.Level, state.UncheckedCount));
    }

    [Theory]
    [InlineData("node/pve1")]
    [InlineData("guest/101")]
    [InlineData("storage/pve1/local")]
    public void A_check_that_failed_on_an_offline_node_is_part_of_the_outage(string target)
    {
        var view = Healthy with
        {
            Nodes =
            [
                .. Healthy.Nodes.Select(node => node.Name is "pve1" ? node with { Status = NodeStatus.Offline } : node),
            ],
        };
        var item = new UncheckedItem("lab", target, "backups", "reason", Readings.Start, Readings.Start, true);

        var problem = Assert.Single(HealthEvaluator.FindProblems(Inputs(view) with { Unchecked = [item] }));

        Assert.Equal(AlertKinds.NodeOffline, problem.Kind);
    }

    [Fact]
    public void An_incident_counts_after_its_alert_has_cleared()
    {
        var incident = new Incident
        {
            Id = "i1",
            State = IncidentState.Verifying,
            Kind = AlertKinds.GuestCrashed,
            Cluster = "lab",
            Target = "guest/101",
            Name = "guest-101 (101)",
            Severity = AlertSeverity.Critical,
            Summary = "Crashed.",
            Alerts = ["cleared"],
            OpenedAt = Readings.Start,
            Proposal = new("start_vm", "{}", "Start guest-101"),
        };

        var health = HealthEvaluator.Evaluate(Inputs(Healthy) with { Incidents = [incident] });

        Assert.Equal(HealthLevel.Critical, health.State.Level);
        Assert.Equal("i1", Assert.Single(health.Problems).IncidentId);
        Assert.Empty(health.PendingFixes);
    }

    [Fact]
    public void Every_alert_kind_has_a_title() =>
        Assert.All(typeof(AlertKinds).GetFields(), field =>
            Assert.True(AlertCatalog.Kinds.ContainsKey((string)field.GetRawConstantValue()!), field.Name)
        );

    [Fact]
    public void The_daily_digest_follows_the_health_state()
    {
        var alerts = new[] { CreateAlert(AlertKinds.BackupOverdue, "guest/101") };

        Assert.Equal("all is well", Headline(Inputs(Healthy)));
        Assert.Equal("health is unknown", Headline(Inputs(Healthy) with { FirstChecksFinished = false }));
        Assert.Equal("1 problem needs attention", Headline(Inputs(Healthy) with { Alerts = alerts }));

        static string Headline(HealthInputs inputs)
        {
            var state = HealthEvaluator.Evaluate(inputs).State;
            return DailyDigest.GetHeadline(state.ProblemCount, [state]);
        }
    }

    [Fact]
    public void A_storage_that_is_not_available_is_not_also_reported_as_unchecked()
    {
        var inputs = Inputs(Healthy with { Storages = [UnknownStorage("nas", null), UnknownStorage("iso", null)] }) with
        {
            Alerts = [CreateAlert(AlertKinds.StorageOffline, "storage/nas")],
        };

        Assert.Equal(
            ["Storage iso could not be checked completely", "Storage nas is not available"],
            HealthEvaluator.FindProblems(inputs).Select(problem => problem.Title)
        );
    }

    private static HealthInputs Inputs(ClusterView view) =>
        new(new ClusterSnapshot(1, view)) { FirstChecksFinished = true };

    private static (HealthLevel Level, string Summary) Evaluate(HealthInputs inputs)
    {
        var state = HealthEvaluator.Evaluate(inputs).State;
        return (state.Level, state.Summary);
    }

    private static StorageView UnknownStorage(string id, string? node) =>
        new()
        {
            Id = id,
            Name = id,
            Node = node,
            Shared = node is null,
            Type = "dir",
            Status = StorageStatus.Unknown,
        };

    private static Alert CreateAlert(string kind, string target) =>
        new()
        {
            Id = $"{kind} {target}",
            Kind = kind,
            Cluster = "lab",
            Target = target,
            Name = target,
            Severity = AlertSeverity.Warning,
            Summary = "Text from a task log.",
            RaisedAt = Readings.Start,
        };
}
