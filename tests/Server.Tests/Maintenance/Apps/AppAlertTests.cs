using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.Apps)]
public sealed class AppAlertTests
{
    private const string Web = "guest/100";

    [Fact]
    public async Task A_broken_app_is_one_problem_that_lasts_while_its_state_is_unknown()
    {
        await using var rig = await StartAsync(level: 2);
        await BreakAsync(rig, "app-stopped", 100, "shop-cache");
        await AssertOnlyRecentExitsCountAsync(rig);
        using (rig.Cluster.Server.Services.GetRequiredService<IGuestServiceChecks>().SuppressAlerts(rig.Lab, 100))
        {
            await BreakAsync(rig, "app-exit", 100, "shop");
        }

        await SettleAsync(rig);
        Assert.Empty(ListAlerts(rig));

        // A slow response must not use up the time that the diagnosis has to read the log.
        var slow = await rig.FaultAsync("slow", "*", ("seconds", "0.05"));
        await ReadAsync(rig, 100);
        var incident = await rig.WaitForIncidentAsync(Web, i =>
            i is { State: IncidentState.Proposed, LikelyCause: not null }
        );
        await rig.RemoveFaultAsync(slow);
        Assert.Equal("Restart shop in web (100)", incident.Proposal!.Description);
        Assert.Contains(
            "exit code 1. Its log has no known error. An operator can read it",
            incident.LikelyCause,
            StringComparison.Ordinal
        );
        Assert.Equal(["shop in web (100) has failed"], await ListTitlesAsync(rig));
        var health = (await rig.SendAsync(HttpMethod.Get, "/api/monitor/health")).GetProperty("items")[0];
        Assert.DoesNotContain("shop", health.GetProperty("state").ToString(), StringComparison.Ordinal);

        await rig.SendAsync(HttpMethod.Post, $"/api/problems/{incident.Id}/silence", new { minutes = 60 });
        await BreakAsync(rig, "app-exit", 100, "nginx");
        incident = await rig.WaitForIncidentAsync(Web, i => i.Proposal?.Description == "Restart nginx in web (100)");
        Assert.Null(rig.Alerts.FindActive(incident.Alerts[0])!.SilencedUntil);
        Assert.Equal(["nginx, shop in web (100) have failed"], await ListTitlesAsync(rig));

        await BreakAsync(rig, "app-oversized", 100);
        await BreakAsync(rig, "app-restart-loop", 104, "gitea");
        Assert.Equal(["app-failed guest/100", "app-failed guest/100"], ListAlerts(rig));
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 5);
        await ReadAsync(rig, 104);
        var loop = await rig.WaitForIncidentAsync("guest/104", i => i.State is IncidentState.Escalated);
        Assert.Equal(("gitea in ci (104) keeps restarting.", null), (loop.Summary, loop.Proposal));

        await rig.SendAsync(HttpMethod.Put, "/api/apps/settings", new { enabled = false });
        await SettleAsync(rig);
        Assert.Empty(await ListTitlesAsync(rig));
    }

    [Fact]
    public async Task A_runbook_restarts_an_unhealthy_app_and_a_custom_one_takes_the_app_that_it_names()
    {
        await using var rig = await StartAsync(level: 3);
        await BreakAsync(rig, "app-unhealthy", 100, "shop");
        var incident = await rig.WaitForIncidentAsync(Web, i => i.State is IncidentState.Resolved);
        Assert.Equal(("restart-unhealthy-app", "done"), (incident.Runbook, Assert.Single(incident.Attempts).Outcome));

        const string Yaml = """
            name: revive-gitea
            trigger: { alert: app-failed, app: Gitea }
            steps:
              - { tool: restart_app, args: { app: "${app}" } }
            """;
        var wrongKind = new { yaml = Yaml.Replace("app-failed", "memory", StringComparison.Ordinal) };
        await rig.SendAsync(HttpMethod.Post, "/api/custom-runbooks", wrongKind, HttpStatusCode.BadRequest);
        await rig.SendAsync(HttpMethod.Post, "/api/custom-runbooks", new { yaml = Yaml }, HttpStatusCode.Created);
        await BreakAsync(rig, "app-exit", 104, "gitea");
        incident = await rig.WaitForIncidentAsync("guest/104", i => i.State is IncidentState.Resolved);
        Assert.Equal("revive-gitea", incident.Runbook);
        Assert.Equal(AppState.Running, (await rig.Tools.GetAppAsync(104, "gitea")).State);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_app_that_fails_after_every_restart_needs_approval_the_fourth_time()
    {
        await using var rig = await StartAsync(level: 3);
        for (var restarts = 0; restarts < 3; restarts++)
        {
            await BreakAsync(rig, "app-exit", 100, "shop");
            await rig.WaitUntilAsync(
                () => rig.ListIncidents().Count(i => i.Target == Web && !i.IsOpen) > restarts,
                "a restart",
                step: 5
            );
            await rig.AdvanceAsync(TimeSpan.FromMinutes(5), 10);
        }

        await BreakAsync(rig, "app-exit", 100, "shop");

        var incident = await rig.WaitForIncidentAsync(Web, i => i.State is IncidentState.Proposed, step: 5);
        Assert.Contains("already restarted 3 times", incident.Blocked, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_service_check_and_an_outage_add_no_problem_and_a_hostile_log_stays_text()
    {
        await using var webhook = await FakeWebhookServer.StartAsync();
        await using var rig = await StartAsync(level: 2);
        var channel = new
        {
            kind = "webhook",
            name = "Hook",
            values = new { url = webhook.Address },
        };
        await rig.SendAsync(HttpMethod.Post, "/api/notifications/channels", channel);
        var settings = new
        {
            name = "Database",
            kind = "systemd",
            target = "postgresql@16-main.service",
            // The default of 10 seconds is only two steps of the clock.
            timeoutSeconds = 30,
        };
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/service-checks",
            new { vmid = 102, settings },
            HttpStatusCode.Created
        );
        await rig.Tools.AddAppFaultAsync("app-hostile", 102);
        await BreakAsync(rig, "guest-service-down", 102);
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Any(a => a.Kind is AlertKinds.ServiceDown), "the check", 5);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 5);

        Assert.Contains("postgresql@16-main", Assert.Single(await ListTitlesAsync(rig)), StringComparison.Ordinal);
        // A webhook receives every update of the problem's one message.
        var updates = webhook.Requests.Select(request => JsonElement.Parse(request.Body!.ToJsonString())).ToList();
        Assert.Single(updates.Select(update => update.GetProperty("thread").GetString()).Distinct());
        Assert.Equal(
            rig.Alerts.Active.Where(alert => AlertKinds.IsApp(alert.Kind)).Select(alert => alert.Id).Order(),
            rig.Incidents.Open.Select(incident => incident.Alerts[0]).Order()
        );
        var text = string.Join(' ', updates.SelectMany(update => update.EnumerateObject()).Select(p => $"{p.Value}"));
        Assert.Contains("an app with an invalid name", text, StringComparison.Ordinal);
        Assert.DoesNotContain(text, character => character is '\u001b' or '\u202e');
        Assert.DoesNotContain("correct-horse", text, StringComparison.Ordinal);
        Assert.Empty(await rig.GetToolCallersAsync("restart_app"));

        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Any(a => a.Kind is AlertKinds.GuestCrashed), "the crash", 2);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(70), 5);
        var causes = rig.Alerts.Active.Where(alert => alert.Kind is AlertKinds.AppFailed).Select(alert => alert.Cause);
        Assert.NotNull(Assert.Single(causes.Distinct()));
        Assert.Contains("stopped unexpectedly", Assert.Single(await ListTitlesAsync(rig)), StringComparison.Ordinal);

        await BreakAsync(rig, "app-engine-down", 100);
        Assert.Contains("Docker is down in web (100), where it ran shop, shop-cache", await ListTitlesAsync(rig));
    }

    private static async Task AssertOnlyRecentExitsCountAsync(RemediationRig rig)
    {
        var reader = rig.Cluster.Server.Services.GetRequiredService<AppReader>();
        var guest = Assert.Single(await reader.ReadAsync(rig.Cluster.Clusters.All, 100, RemediationRig.Cancellation));
        var shop = guest.Apps.Single(app => app.Item.Name == "shop");
        var container = shop.App.Container!;
        var oneOff = container with { Compose = container.Compose! with { IsOneOff = true } };

        Assert.All(guest.Apps, app => Assert.Null(AppProblemRules.FindKind(guest, app)));
        Assert.Equal(AlertKinds.AppFailed, FindKind(container with { FinishedAt = rig.Now.AddMinutes(-5) }, false));
        Assert.Null(FindKind(container with { FinishedAt = rig.Now.AddDays(-2) }, false));
        Assert.Null(FindKind(oneOff, true));
        Assert.Equal(
            AlertKinds.AppFailed,
            FindKind(container with { Error = "port is taken", FinishedAt = null }, false)
        );
        var unread = shop with { Item = shop.Item with { State = AppState.Unknown } };
        var stopped = guest.Record! with { Docker = SectionStatus.Stopped, DockerService = ServiceStatus.Stopped };
        var died = stopped with { DockerService = ServiceStatus.Failed };
        Assert.Null(AppProblemRules.FindKind(guest with { Record = stopped }, unread));
        Assert.Equal(AlertKinds.AppEngineDown, AppProblemRules.FindKind(guest with { Record = died }, unread));

        string? FindKind(GuestContainer exited, bool wasSeenRunning) =>
            AppProblemRules.FindKind(
                guest,
                shop with
                {
                    App = shop.App with { Container = exited, WasSeenRunning = wasSeenRunning },
                    Item = shop.Item with { State = AppState.Failed },
                }
            );
    }

    private static async Task<RemediationRig> StartAsync(int level)
    {
        var rig = await RemediationRig.StartAsync(
            level,
            settings: [("Auth:AccessMinutes", "60"), ("Investigation:Automatic", "true")]
        );
        await rig.Tools.EnableDiscoveryAsync(new { names = (int[])[100, 102, 104] });
        foreach (var vmid in (int[])[100, 102, 104])
        {
            await rig.Tools.RefreshAppsAsync(vmid);
        }

        return rig;
    }

    private static async Task BreakAsync(RemediationRig rig, string fault, int vmid, string? app = null)
    {
        await rig.Tools.AddAppFaultAsync(fault, vmid, app);
        await ReadAsync(rig, vmid);
    }

    private static async Task ReadAsync(RemediationRig rig, int vmid)
    {
        await rig.Tools.RefreshAppsAsync(vmid);
        await SettleAsync(rig);
    }

    private static Task SettleAsync(RemediationRig rig) => rig.AdvanceAsync(TimeSpan.FromSeconds(18), 3);

    private static List<string> ListAlerts(RemediationRig rig) =>
        [.. rig.Alerts.Active.Where(a => AlertKinds.IsApp(a.Kind)).Select(a => $"{a.Kind} {a.Target}")];

    private static async Task<List<string>> ListTitlesAsync(RemediationRig rig) =>
        [
            .. (await rig.Cluster.RequestAsync("/api/problems"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(problem => problem.GetProperty("title").GetString()!),
        ];
}
