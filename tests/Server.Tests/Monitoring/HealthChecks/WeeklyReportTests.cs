using System.Globalization;
using System.Net;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.HealthChecks.Audit;
using Jarvis.Server.Monitoring.HealthChecks.Reports;
using Jarvis.Server.Notifications;
using Jarvis.Server.Tests.Clusters;
using Jarvis.Server.Tests.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.HealthChecks;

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

    [Fact]
    public void The_text_explains_each_kind_once_and_admits_what_was_not_checked()
    {
        var finding = Assert.Single(
            AuditEvaluator.Evaluate(AuditFixture.Create("'guest/100':{'bios':'ovmf'}")).Findings
        );
        Finding[] findings =
        [
            .. Enumerable.Repeat(finding with { FoundAt = From.AddDays(-1) }, 24),
            finding,
            finding with
            {
                State = FindingState.Dismissed,
            },
        ];
        var cluster = new WeeklyClusterReport
        {
            Cluster = "lab",
            Name = "Lab",
            Health = "All is well.",
            CheckedAt = AuditFixture.Now,
            IncidentsOpened = 1,
            IncidentsResolved = 1,
            FindingsFixed = 0,
            Storages = [new("nas", null)],
            Findings = WeeklyReportBuilder.Group(findings, From),
            Ignored = [new("f1", "No DNS server: pve1.", "ann", "Offline\nlab")],
            NotChecked = [new("users", 1, "The API token lacks Sys.Audit on /access/groups.")],
        };
        var report = new WeeklyReport(From, AuditFixture.Now, [cluster]);

        var lines = WeeklyReportText.Format(report).Split('\n');

        Assert.Equal(
            "Weekly report: 25 open findings, 1 incident, checks incomplete",
            WeeklyReportText.GetHeadline(report)
        );
        Assert.Contains("- New: UEFI without an EFI disk: web (100). (EFI disk: none)", lines);
        Assert.Contains("- and 5 more", lines);
        Assert.Single(lines, $"How to fix it: {finding.Fix}");
        Assert.Contains("- nas: unknown", lines);
        Assert.Contains("- No DNS server: pve1. Reason (ann): Offline lab", lines);
        Assert.Contains("- users: The API token lacks Sys.Audit on /access/groups.", lines);
    }

    [Fact]
    public void A_document_is_not_cut_to_the_length_of_a_notification()
    {
        var document = string.Join('\n', Enumerable.Repeat("- A finding.", 500));
        var notification = new Notification
        {
            Thread = "report",
            Kind = NotificationKind.Digest,
            Severity = Jarvis.Server.Events.Severity.Info,
            Title = "Weekly report",
            Document = document,
            At = AuditFixture.Now,
        };

        Assert.Equal(document, new OutboundMessage("1", notification).Body);
    }

    [Fact]
    public async Task An_audit_of_the_simulator_reads_everything_and_appears_in_the_report()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        Assert.True(
            await rig.Server.Services.GetRequiredService<HealthScanWorker>().ScanAsync(requested: true, Cancellation)
        );

        var report = (await rig.RequestAsync("/api/findings/report")).GetProperty("clusters")[0];

        Assert.Equal("[]", report.GetProperty("notChecked").GetRawText());
        var kinds = report
            .GetProperty("findings")
            .EnumerateArray()
            .Select(g => g.GetProperty("kind").GetString())
            .ToList();
        Assert.Contains("root-no-tfa", kinds);
        Assert.Contains("no-backup", kinds);
        using var refused = await rig.RequestAsync(HttpMethod.Post, "/api/findings/report/send");
        await Problem.AssertAsync(HttpStatusCode.Conflict, "REPORT_NO_CHANNEL", refused);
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
        Assert.Contains(
            "2026-11-23 to 2026-11-30",
            smtp.Received[0].GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }
}
