using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>A problem or recommendation appears, and its own button ends it.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class RemedyScenarioTests
{
    private const double StepSeconds = 10;

    [Fact]
    public async Task Each_file_system_has_its_own_threshold_and_its_button_ends_the_problem()
    {
        await using var rig = await StartAsync();
        await rig.Tools.RunAsync(
            "add_disk",
            new
            {
                guest = 104,
                size_gib = 20,
                storage = "local-lvm",
            },
            confirmed: true
        );
        await rig.FaultAsync("guest-load", "104", ("root", "50"), ("data", "96"));
        await WaitForAlertAsync(rig, "disk", alert =>
            alert?.Summary.StartsWith("The file system /data of ci (104) is 96", StringComparison.Ordinal) is true
        );

        var ignored = await EndAlertAsync(rig, "disk", () =>
            SetThresholdsAsync(rig, new() { ["guest-disk:/data"] = new { ignored = true } })
        );
        Assert.Equal("The file system is now ignored", ignored.ClosedReason);

        await SetThresholdsAsync(
            rig,
            new() { ["guest-disk:/data"] = new { ignored = true }, ["guest-disk:/"] = new { warning = 45 } }
        );
        await WaitForAlertAsync(rig, "disk", alert =>
            alert?.Summary.StartsWith("The file system / of ci (104) is 50", StringComparison.Ordinal) is true
        );

        var recovered = await EndAlertAsync(rig, "disk", () => RunOfferAsync(rig, "guest/104", "add_space"));
        Assert.Null(recovered.ClosedReason);
    }

    [Fact]
    public async Task A_raised_threshold_closes_the_problem_without_claiming_a_recovery()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-load", "103", ("memory", "92"));
        await WaitForAlertAsync(rig, "memory", alert => alert is not null);
        var limits = new Dictionary<string, object> { ["guest-memory"] = new { warning = 100, critical = 100 } };

        var alert = await EndAlertAsync(rig, "memory", () =>
            rig.SendAsync(HttpMethod.Put, "/api/monitor/settings", new { limits })
        );

        Assert.Equal("The threshold was changed", alert.ClosedReason);
    }

    [Theory]
    [InlineData(true, "The threshold was changed")]
    [InlineData(false, null)]
    public async Task A_threshold_that_was_raised_while_Jarvis_was_stopped_is_no_recovery(bool isRaised, string? reason)
    {
        List<LimitOptions> configured = [];
        await using var rig = await StartAsync(builder =>
            builder.Services.AddSingleton(services =>
                ActivatorUtilities.CreateInstance<MonitorSettingsStore>(services, configured)
            )
        );
        await rig.FaultAsync("guest-load", "103", ("memory", "92"));
        await WaitForAlertAsync(rig, "memory", alert => alert is not null);

        var alert = await EndAlertAsync(rig, "memory", async () =>
        {
            if (isRaised)
            {
                configured.Add(
                    new()
                    {
                        Measure = "guest-memory",
                        Warning = 100,
                        Critical = 100,
                    }
                );
            }

            await rig.RestartAsync();
            if (!isRaised)
            {
                await rig.FaultAsync("guest-load", "103", ("memory", "20"));
            }
        });

        Assert.Equal(reason, alert.ClosedReason);
    }

    [Theory]
    [InlineData("node/pve1", "guest-disk:/", "needs a guest as its target")]
    [InlineData("guest/104", "guest-disk:", "a mount point of 1 to 200 characters")]
    [InlineData("guest/104", "guest-disk", "Only a file system can be ignored")]
    public void An_invalid_file_system_threshold_is_refused(string target, string name, string error)
    {
        var settings = new MonitorSettings
        {
            Targets = new Dictionary<string, IReadOnlyDictionary<string, AlertThreshold>>
            {
                [$"lab {target}"] = new Dictionary<string, AlertThreshold> { [name] = new() { Ignored = true } },
            },
        };

        Assert.Contains(error, settings.Validate(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guest_that_is_short_of_memory_gets_more_with_one_button()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-load", "103", ("memory", "97"));
        await WaitForAlertAsync(rig, "memory", alert => alert is not null);

        await RunOfferAsync(rig, "guest/103", "update_guest");

        Assert.Equal(
            "1536",
            (await rig.Tools.GetFromProxmoxAsync("/nodes/pve2/lxc/103/config")).GetProperty("memory").ToString()
        );
    }

    [Fact]
    public async Task A_cluster_without_backups_has_one_problem_whose_buttons_create_and_run_a_job()
    {
        await using var rig = await StartAsync();
        foreach (var job in (await rig.Tools.GetFromProxmoxAsync("/cluster/backup")).EnumerateArray())
        {
            await rig.Tools.SendToProxmoxAsync(HttpMethod.Delete, $"/cluster/backup/{job.GetText("id")}");
        }

        await DeleteBackupsAsync(rig);
        await WaitForAlertAsync(rig, "no-backups", alert =>
            alert?.Summary.StartsWith("No backup job is enabled", StringComparison.Ordinal) is true
        );
        Assert.Single(rig.Alerts.Active, alert => alert.Kind.Contains("backup", StringComparison.Ordinal));

        await RunOfferAsync(rig, "cluster", "create_backup_job");
        await WaitForAlertAsync(rig, "no-backups", alert =>
            alert?.Summary.StartsWith("No backup job has run yet", StringComparison.Ordinal) is true
        );

        var offer = await GetOfferAsync(rig, "cluster", "run_backup_job");
        Assert.Contains("Run", await rig.Tools.PlanTextAsync("run_backup_job", offer), StringComparison.Ordinal);

        await rig.FaultAsync("backup-fail", "*");
        var ended = await EndAlertAsync(rig, "no-backups", () =>
            rig.Tools.SendToProxmoxAsync(HttpMethod.Post, "/nodes/pve1/vzdump", ("vmid", "100"), ("storage", "nfs"))
        );
        Assert.Equal(CloseReasons.Superseded, ended.ClosedReason);
    }

    [Fact]
    public async Task A_new_cluster_is_checked_at_once_and_a_fixed_recommendation_disappears()
    {
        await using var rig = await StartAsync(workers: WorkerGroups.AutomaticHealthChecks);
        var recommendations = rig.Cluster.Server.Services.GetRequiredService<HealthScanWorker>().Recommendations;
        var addedAt = rig.Now;

        await rig.WaitUntilAsync(
            () => recommendations.Open.Any(f => f.Kind is "no-backup"),
            "the first health check",
            2
        );
        Assert.InRange(rig.Now - addedAt, TimeSpan.Zero, TimeSpan.FromMinutes(10));

        var recommendation = recommendations.Open.Where(f => f.Kind is "no-backup").MinBy(f => f.Target)!;
        await rig.Tools.RunAsync(
            recommendation.Proposal!.Tool,
            JsonElement.Parse(recommendation.Proposal.Arguments),
            confirmed: true
        );
        var fixedAt = rig.Now;
        await rig.WaitUntilAsync(
            () => recommendations.Open.All(f => f.Id != recommendation.Id),
            "the end of the recommendation",
            2
        );
        Assert.InRange(rig.Now - fixedAt, TimeSpan.Zero, TimeSpan.FromMinutes(5));
    }

    private static Task<RemediationRig> StartAsync(
        Action<WebApplicationBuilder>? adjust = null,
        WorkerGroups workers = WorkerGroups.None
    ) =>
        RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")], adjust: adjust, workers: workers);

    private static Task WaitForAlertAsync(RemediationRig rig, string kind, Func<Alert?, bool> condition) =>
        rig.WaitUntilAsync(
            () => condition(rig.Alerts.Active.FirstOrDefault(alert => alert.Kind == kind)),
            $"a change of the alert {kind}",
            StepSeconds
        );

    private static async Task<Alert> EndAlertAsync(RemediationRig rig, string kind, Func<Task> end)
    {
        var id = rig.Alerts.Active.First(alert => alert.Kind == kind).Id;
        await end();
        await WaitForAlertAsync(rig, kind, alert => alert is null);
        return (await rig.Alerts.FindAsync(id, RemediationRig.Cancellation))!;
    }

    private static Task<JsonElement> SetThresholdsAsync(RemediationRig rig, Dictionary<string, object> thresholds) =>
        rig.SendAsync(
            HttpMethod.Put,
            "/api/monitor/settings",
            new { targets = new Dictionary<string, object> { ["lab1 guest/104"] = thresholds } }
        );

    private static async Task<JsonElement> GetOfferAsync(RemediationRig rig, string target, string tool)
    {
        var offers =
            from problem in (await rig.SendAsync(HttpMethod.Get, $"/api/problems?target={target}"))
                .GetProperty("items")
                .EnumerateArray()
            from offer in problem.GetProperty("fix").GetProperty("offers").EnumerateArray()
            select offer;
        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
        return JsonElement.Parse(Assert.Single(offers, offer => offer.GetText("tool") == tool).GetText("arguments")!);
    }

    private static async Task RunOfferAsync(RemediationRig rig, string target, string tool) =>
        await rig.Tools.RunAsync(tool, await GetOfferAsync(rig, target, tool), confirmed: true);

    private static async Task DeleteBackupsAsync(RemediationRig rig)
    {
        foreach (var storage in rig.Snapshot.View.Storages.Where(storage => storage.Content.Contains("backup")))
        {
            var path = $"/nodes/{storage.Node ?? storage.QueryNode}/storage/{storage.Name}/content";
            foreach (var backup in (await rig.Tools.GetFromProxmoxAsync($"{path}?content=backup")).EnumerateArray())
            {
                await rig.Tools.SendToProxmoxAsync(
                    HttpMethod.Delete,
                    $"{path}/{Uri.EscapeDataString(backup.GetText("volid")!)}"
                );
            }
        }
    }
}
