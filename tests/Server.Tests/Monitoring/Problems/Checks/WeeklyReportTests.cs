using System.Globalization;
using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Capacity;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Jarvis.Monitoring.Reports;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.All & ~WorkerGroups.Monitoring)]
public sealed class WeeklyReportTests
{
    private static readonly DateTimeOffset From = AuditFixture.Now.AddDays(-7);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true, "2026-11-30T06:59:00Z", false)]
    [InlineData(true, "2026-11-30T07:00:00Z", true)]
    [InlineData(true, "2026-11-30T22:59:00Z", true)]
    [InlineData(true, "2026-11-30T23:00:00Z", false)]
    [InlineData(false, "2026-11-30T07:00:00Z", false)]
    public void The_report_is_due_on_Monday_from_the_local_digest_time(bool isEnabled, string now, bool isDue)
    {
        var settings = new NotificationSettings { WeeklyReport = isEnabled, TimeZone = "Europe/Berlin" };

        var date = WeeklyReportMailer.GetDueDate(settings, DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));

        Assert.Equal(isDue ? new DateOnly(2026, 11, 30) : null, date);
    }

    [Theory]
    [InlineData("Etc/UTC", new[] { 2, 0, 0, 0, 0, 0, 0, 1 })]
    [InlineData("Europe/Berlin", new[] { 1, 1, 0, 0, 0, 0, 0, 1 })]
    public void Problems_are_counted_by_their_date_in_the_zone_of_the_reader(string zone, int[] expected)
    {
        var from = new DateTimeOffset(2026, 11, 23, 8, 0, 0, TimeSpan.Zero);
        var lateOnMonday = new DateTimeOffset(2026, 11, 23, 23, 30, 0, TimeSpan.Zero);
        var period = new ReportPeriod(from, from.AddDays(7), TimeZoneInfo.FindSystemTimeZoneById(zone));

        var days = period.CreateDays([from, lateOnMonday, from.AddDays(7)]);

        Assert.Equal(expected, days.Select(day => day.NewProblems));
        Assert.Equal(("2026-11-23", "2026-11-30"), (days[0].Date, days[^1].Date));
    }

    [Fact]
    public void Outages_count_only_within_the_period()
    {
        StatusChange[] changes =
        [
            new(From.AddHours(-1), true),
            new(From.AddHours(1), false),
            new(From.AddHours(2), false),
            new(From.AddHours(6), true),
        ];

        Assert.Equal(
            [new(From, From.AddHours(1)), new(From.AddHours(6), From.AddHours(8))],
            AvailabilityCalculator.ListOutages(changes, From, From.AddHours(8))
        );
    }

    [Fact]
    public void An_outage_counts_once_from_the_last_response_and_not_from_its_event()
    {
        // Jarvis was restarted during the outage, and reported it again.
        StatusChange[] changes =
        [
            new(From.AddSeconds(76), true) { Since = From },
            new(From.AddSeconds(100), true) { Since = From.AddSeconds(90) },
            new(From.AddSeconds(120), false),
        ];
        ObservedInterval[] observed = [new(From, From.AddSeconds(480), true)];

        var outage = Assert.Single(AvailabilityCalculator.ListOutages(changes, From, From.AddHours(1)));

        Assert.Equal(TimeSpan.FromMinutes(2), outage.Duration);
        Assert.Equal(0.75, AvailabilityCalculator.ForNode("a", observed, changes, TimeSpan.FromHours(1)).Availability);
    }

    [Theory]
    [InlineData(3, 0.6)]
    [InlineData(-5, 1)]
    public void A_node_that_booted_while_the_cluster_was_unreachable_was_off(int bootHour, double expected)
    {
        ObservedInterval[] observed =
        [
            new(From, From.AddHours(1), true),
            new(From.AddHours(3), From.AddHours(5), true),
        ];
        StatusChange[] changes = [new(From.AddHours(3.1), false) { BootedAt = From.AddHours(bootHour) }];
        var unreachable = new DowntimePeriod(From.AddHours(1), From.AddHours(3.1));

        var node = AvailabilityCalculator.ForNode("a", observed, changes, TimeSpan.FromHours(5), unreachable);

        Assert.Equal(expected, node.Availability);
    }

    [Fact]
    public async Task The_report_has_the_problems_of_the_page_and_one_fix_for_each()
    {
        await using var rig = await RemediationRig.StartAsync(settings: [("Auth:AccessMinutes", "60")]);
        for (var crash = 0; crash < 2; crash++)
        {
            await rig.FaultAsync("guest-crash", "102");
            await rig.WaitForIncidentAsync("guest/102", i => i.IsOpen);
            await rig.WaitForIncidentAsync("guest/102", i => !i.IsOpen);
        }

        await rig.Alerts.RaiseAsync(
            new()
            {
                Id = rig.Alerts.NewId(),
                Kind = UpsAlertKinds.OnBattery,
                Cluster = Alert.UpsCluster,
                Target = "ups/rack",
                Name = "UPS rack",
                Severity = AlertSeverity.Warning,
                Summary = "UPS rack is on battery.",
                RaisedAt = rig.Now,
            },
            Cancellation
        );

        var report = (await rig.SendAsync(HttpMethod.Get, "/api/findings/report")).GetProperty("clusters")[0];

        var open = await rig.SendAsync(HttpMethod.Get, $"/api/problems?cluster={rig.Lab}");
        var ended = await rig.SendAsync(HttpMethod.Get, $"/api/problems?cluster={rig.Lab}&state=resolved");
        Assert.Equal(
            ListIds(open, "items").Concat(ListIds(ended, "items")).Order(),
            ListIds(report, "problems").Order()
        );
        Assert.Equal((2, 1), (report.GetProperty("newProblems").GetInt32(), report.GetProperty("fixCount").GetInt32()));

        static IEnumerable<string?> ListIds(JsonElement parent, string list) =>
            parent.GetProperty(list).EnumerateArray().Select(item => item.GetProperty("id").GetString());
    }

    [Fact]
    public void The_text_explains_each_kind_once_and_admits_what_was_not_checked()
    {
        var recommendation = Assert.Single(
            AuditEvaluator.Evaluate(AuditFixture.Create("'guest/100':{'bios':'ovmf'}")).Recommendations
        );
        Recommendation[] recommendations =
        [
            .. Enumerable.Repeat(recommendation with { FoundAt = From.AddDays(-1) }, 24),
            recommendation,
            recommendation with
            {
                State = RecommendationState.Dismissed,
            },
        ];
        var cluster = new WeeklyClusterReport
        {
            Cluster = "lab",
            Name = "Lab",
            Health = "All is well.",
            CheckedAt = AuditFixture.Now,
            NewProblems = 1,
            Problems = [new("p1", "Lab is unreachable", From, From.AddHours(3))],
            UnreachableSeconds = 3 * 3600,
            RecommendationsFixed = 0,
            Storages =
            [
                new("nas", null),
                new("tank", 0.5)
                {
                    ChangeBytes = 3L << 30,
                    ChangeSince = From,
                    DaysUntilFull = 40,
                },
            ],
            Nodes = [new("pve1", 0.99999, 1), new("pve2", 1, 0.5), new("pve3", null, 0)],
            Services = [],
            Backups = null,
            Fixes = [],
            FixCount = 0,
            TopRecommendations = WeeklyReportBuilder.Recommend(WeeklyReportBuilder.Group(recommendations, From)),
            Recommendations = WeeklyReportBuilder.Group(recommendations, From),
            Ignored = [new("f1", "No DNS server: pve1.", "ann", "Offline\nlab")],
            NotChecked = [new("users", 1, "The API token lacks Sys.Audit on /access/groups.")],
        };
        var report = new WeeklyReport(From, AuditFixture.Now, [cluster]) { NewProblems = 1 };

        var lines = WeeklyReportText.Format(report).Split('\n');

        Assert.Equal(
            "Weekly report: 1 new problem, 25 recommendations, checks incomplete",
            WeeklyReportText.GetHeadline(report)
        );
        Assert.Contains("- New: UEFI without an EFI disk: web (100). (EFI disk: none)", lines);
        Assert.Contains("- and 5 more", lines);
        Assert.Single(lines, $"How to fix it: {recommendation.Fix}");
        Assert.Contains("- nas: unknown", lines);
        Assert.Contains($"- tank: 50%, +3 GiB since {From:yyyy-MM-dd HH:mm}\u00a0UTC, full in 40 days", lines);
        Assert.Contains($"- {From:yyyy-MM-dd HH:mm}\u00a0UTC: Lab is unreachable (3 hours)", lines);
        Assert.Contains(
            "- The cluster was unreachable for 3 hours, which counts below only for nodes that were off.",
            lines
        );
        Assert.Contains("- pve1: 99.99%", lines);
        Assert.Contains("- pve2: 100% (data for 50% of the week)", lines);
        Assert.Contains("- pve3: unknown", lines);
        Assert.Contains("- Unknown: the backups cannot be read.", lines);
        Assert.Contains($"- {recommendation.Summary} And 24 more like it. {recommendation.Fix}", lines);
        Assert.Contains("- No DNS server: pve1. Reason (ann): Offline lab", lines);
        Assert.Contains("- users: The API token lacks Sys.Audit on /access/groups.", lines);
    }

    [Fact]
    public void Availability_counts_only_the_time_with_data()
    {
        // Jarvis watched hours 0 to 3 and 6 to 7. The node was offline from 1:30 and returned while Jarvis was stopped.
        ObservedInterval[] observed = [Hour(0, true), Hour(1, true), Hour(2, false), Hour(6, true)];
        var period = TimeSpan.FromHours(8);

        Assert.Equal(
            new("a", 2.5 / 4, 0.5),
            AvailabilityCalculator.ForNode("a", observed, [new(From.AddHours(1.5), true)], period)
        );
        Assert.Equal(
            new("a", 2.75 / 3, 3.0 / 8),
            AvailabilityCalculator.ForNode(
                "a",
                observed,
                [new(From.AddDays(-1), true), new(From.AddMinutes(15), false)],
                period
            )
        );
        Assert.Equal(new("a", null, 0), AvailabilityCalculator.ForNode("a", [Hour(0, false)], [], period));
        Assert.Equal(
            new("s", 0.75, 0.125),
            AvailabilityCalculator.ForService(
                "s",
                [new(From, 3, 1, 9, 1), new(From.AddHours(1), 0, 0, 60, null)],
                period
            )
        );
        Assert.Null(AvailabilityCalculator.ForService("s", [], period).Availability);

        static ObservedInterval Hour(int hour, bool wasOnline) =>
            new(From.AddHours(hour), From.AddHours(hour + 1), wasOnline);
    }

    [Theory]
    [InlineData(3, 40L)]
    [InlineData(6.5, null)]
    public void A_storage_trend_needs_a_day_of_history(double firstDay, long? expected)
    {
        var storage = AuditFixture.Create("").View.Storages[0] with { Used = 100, Total = 200 };

        var row = StorageTrendSection.AddTrend(
            new("a", 0.5),
            storage,
            [From.AddDays(-1), From, From.AddDays(firstDay)],
            [1, null, 60],
            From,
            AuditFixture.Now
        );

        Assert.Equal(expected, row.ChangeBytes);
    }

    [Fact]
    [CoversTools("get_weekly_report")]
    public async Task The_report_shows_an_outage_and_what_Jarvis_fixed()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.FaultAsync("node-off", "pve3");
        await rig.WaitForIncidentAsync("node/pve3", i => i.State is IncidentState.Resolved);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);

        var report = (await rig.Tools.ReadAsync("get_weekly_report")).GetProperty("clusters")[0];

        var nodes = report.GetProperty("nodes");
        Assert.Equal(1, nodes[0].GetProperty("availability").GetDouble());
        Assert.Equal(2, report.GetProperty("newProblems").GetInt32());
        Assert.InRange(nodes[0].GetProperty("measured").GetDouble(), 1e-6, 0.01);
        Assert.InRange(nodes[2].GetProperty("availability").GetDouble(), 0.001, 0.999);
        var fix = Assert.Single(report.GetProperty("fixes").EnumerateArray(), f =>
            f.GetProperty("incident").GetString() == incident.Id
        );
        Assert.Contains("db (102)", fix.GetProperty("action").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_document_is_not_cut_to_the_length_of_a_notification()
    {
        var document = string.Join('\n', Enumerable.Repeat("- A recommendation.", 500));
        var notification = new Notification
        {
            Thread = "report",
            Kind = NotificationKind.Digest,
            Severity = Severity.Info,
            Title = "Weekly report",
            Document = document,
            At = AuditFixture.Now,
        };

        Assert.Equal(document, new OutboundMessage("1", notification).Body);
    }

    [Fact]
    public async Task An_audit_of_the_simulator_reads_everything_and_appears_in_the_report()
    {
        await using var rig = await ClusterRig.StartAsync([1], [], workers: WorkerGroups.Monitoring);
        Assert.True(
            await rig.Server.Services.GetRequiredService<HealthScanWorker>().ScanAsync(requested: true, Cancellation)
        );

        var report = (await rig.RequestAsync("/api/findings/report")).GetProperty("clusters")[0];

        Assert.Equal("[]", report.GetProperty("notChecked").GetRawText());
        var kinds = report
            .GetProperty("recommendations")
            .EnumerateArray()
            .Select(g => g.GetProperty("kind").GetString())
            .ToList();
        Assert.Contains("root-no-tfa", kinds);
        Assert.Contains("no-backup", kinds);
        Assert.Equal(
            report
                .GetProperty("recommendations")
                .EnumerateArray()
                .Take(3)
                .Select(g => g.GetProperty("title").GetString()),
            report.GetProperty("topRecommendations").EnumerateArray().Select(r => r.GetProperty("title").GetString())
        );
        using var refused = await rig.RequestAsync(HttpMethod.Post, "/api/findings/report/send");
        await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "REPORT_NO_CHANNEL", refused);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_report_is_mailed_once_on_its_day()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync(now: new(2026, 11, 30, 12, 0, 0, TimeSpan.Zero));
        await rig.AddEmailChannelAsync(smtp.Port);
        var mailer = rig.Server.Services.GetRequiredService<WeeklyReportMailer>();
        var settings = new NotificationSettings { WeeklyReport = true, TimeZone = "UTC" };

        await mailer.SendIfDueAsync(settings, Cancellation);
        await mailer.SendIfDueAsync(settings, Cancellation);

        Assert.Single(await rig.GetDeliveryStatesAsync());
        await rig.WaitUntilAsync(() => smtp.Received.Count > 0);
        Assert.StartsWith(
            "[Jarvis] Weekly report",
            smtp.Received[0].GetProperty("subject").GetString(),
            StringComparison.Ordinal
        );
        Assert.Matches(
            @"2026-11-23 \d\d:\d\d \S+ to 2026-11-30 \d\d:\d\d ",
            smtp.Received[0].GetProperty("text").GetString()
        );
    }
}
