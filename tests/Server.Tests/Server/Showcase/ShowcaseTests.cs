using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Capacity;
using Jarvis.Maintenance.Updates;
using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Jarvis.Monitoring.Reports;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Platform.Events;
using Jarvis.Server.Showcase;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Power;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Showcase;

/// <summary>The demo as a visitor gets it. No test here sets an approval passphrase.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class ShowcaseTests
{
    private const string Scenes = "/api/demo/scenes";

    [Fact]
    public void Only_tools_that_use_no_host_of_the_demo_are_exempt_from_the_passphrase() =>
        Assert.Equal(
            [
                "change_guest",
                "delete_final_backup",
                "delete_guest",
                "delete_unused_disk",
                "maintain_node",
                "proxmox_change",
                "reboot_node",
                "resume_rolling_update",
                "rolling_update",
                "run_power_plan",
                "safe_update_guest",
                "shutdown_cluster",
                "shutdown_node",
                "start_cluster",
                "undo_guest_change",
            ],
            ToolFacts
                .All.Where(tool => tool.Value.Has(ToolTraits.StaysInSimulator))
                .Select(tool => tool.Key)
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public async Task The_preview_of_a_backup_job_has_the_time_at_which_the_demo_runs_it()
    {
        await using var rig = await StartAsync("homelab", []);

        var preview = await rig.SendAsync(
            HttpMethod.Get,
            "/api/schedules/preview?timeZone=Asia/Tokyo&text=02:00&kind=backup-job&cluster=demo",
            null,
            HttpStatusCode.OK
        );

        Assert.Equal(2, preview.GetProperty("upcoming")[0].GetDateTimeOffset().UtcDateTime.Hour);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Only_calls_that_stay_in_the_embedded_simulator_need_no_passphrase()
    {
        // lab1 is a separate simulator that is marked as simulated.
        await using var rig = await StartAsync("three-nodes", [1], ("Clusters:0:Simulated", "true"));
        var inDemo = new { tool = "safe_update_guest", args = new { guest = 102, cluster = "demo" } };
        var inLab = new
        {
            tool = "create_snapshot",
            args = new
            {
                guest = 102,
                name = "before",
                cluster = "lab1",
            },
        };

        Assert.Equal("NEEDS_HUMAN", await PreviewAsync(inDemo.tool, inDemo.args));
        Assert.Equal(
            "NEEDS_HUMAN",
            await PreviewAsync("set_power_plan", new { settings = new { ups = "demo" }, cluster = "demo" })
        );
        Assert.Equal(
            "NEEDS_HUMAN",
            await PreviewAsync("run_job", new { title = "Update", steps = (object[])[inDemo] })
        );
        Assert.Equal("NEEDS_FACTOR", await PreviewAsync(inDemo.tool, new { guest = 102, cluster = "lab1" }));
        Assert.Equal(
            "NEEDS_FACTOR",
            await PreviewAsync("run_job", new { title = "Mixed", steps = (object[])[inDemo, inLab] })
        );
        Assert.Equal(
            "NEEDS_FACTOR",
            await PreviewAsync(
                "execute_in_guest",
                new
                {
                    guest = 102,
                    command = "uptime",
                    cluster = "demo",
                }
            )
        );

        async Task<string?> PreviewAsync(string tool, object args) =>
            (await rig.Tools.WithClockAsync(rig.Tools.CallAsync(tool, args, dryRun: true)))
                .Answer.GetProperty("verdict")
                .GetString();
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_demo_starts_with_forecasts_checked_updates_and_an_armed_plan_but_no_smart_home()
    {
        await using var rig = await StartAsync("homelab", []);
        var cluster = GetCluster(rig);

        var outlook = await rig
            .Services.GetRequiredService<StorageOutlookService>()
            .GetAsync(cluster, ToolRig.Cancellation);
        Assert.DoesNotContain(outlook.Items, storage => storage.Trend is StorageTrend.Unknown);
        Assert.Contains(outlook.Items, storage => storage.Trend is StorageTrend.Growing);
        Assert.Equal(23, rig.Services.GetRequiredService<PendingUpdateCache>().List(cluster).Items.Count);
        var plan = (await rig.SendAsync(HttpMethod.Get, "/api/power", null, HttpStatusCode.OK)).GetProperty("plan");
        Assert.Equal(("armed", null), (plan.GetProperty("mode").GetString(), plan.GetProperty("refusal").GetString()));
        Assert.Null(rig.Services.GetRequiredService<DemoSimulator>().Home);
        Assert.Null(await rig.Services.GetRequiredService<DemoNvr>().GetAddressAsync(ToolRig.Cancellation));
    }

    [Theory]
    [InlineData("homelab")]
    [InlineData("three-nodes")]
    [InlineData("fleet")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Every_scene_reaches_its_end_and_a_reset_undoes_it(string scenario)
    {
        await using var rig = await StartAsync(
            scenario,
            [],
            ("Demo:Nodes", scenario is "fleet" ? "3" : ""),
            ("Demo:Guests", scenario is "fleet" ? "20" : "")
        );
        var before = Describe();

        // The crash follows the power cut, when the monitor still expects guests to come and go.
        foreach (var id in (string[])["power", "crash", "update", "disk", "job", "edit"])
        {
            await PlayAsync(rig, id);
            await rig.SendAsync(HttpMethod.Delete, $"{Scenes}/{id}", null, HttpStatusCode.NoContent);
            Assert.Null(await ReadAsync(rig, id));
        }

        // The job's snapshot and memory would be in the way of a second run. Proxmox's answers are cached briefly.
        await rig.AdvanceAsync(TimeSpan.FromSeconds(5));
        await PlayAsync(rig, "job");
        await rig.SendAsync(HttpMethod.Delete, $"{Scenes}/job", null, HttpStatusCode.NoContent);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40));
        Assert.Equal(before, Describe());
        Assert.DoesNotContain(GetCluster(rig).Current.View.Storages, s => s.Name is "local" && s.Used > s.Total / 2);

        List<string> Describe() =>
            [.. GetCluster(rig).Current.View.Guests.Select(guest => $"{guest.Vmid} {guest.Status} {guest.MaxMemory}")];
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_power_cut_in_the_demo_announces_no_absence_to_the_watchers()
    {
        await using var rig = await StartAsync("three-nodes", []);

        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/power", null, HttpStatusCode.NoContent);
        await rig.AdvanceUntilAsync(async () => await ReadAsync(rig, "power") is { CanRestorePower: true });

        Assert.Null(rig.Services.GetRequiredService<PlannedAbsence>().Current);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_crash_right_after_a_cluster_start_is_reported_when_the_grace_period_ends()
    {
        await using var rig = await StartAsync("three-nodes", []);
        var alerts = rig.Services.GetRequiredService<AlertStore>();
        await PlayAsync(rig, "power");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(25));

        await rig.Services.GetRequiredService<DemoSimulator>().AddFaultAsync("guest-crash", "102");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(40));

        Assert.DoesNotContain(alerts.Active, alert => alert.Kind is AlertKinds.GuestCrashed);
        await rig.AdvanceUntilAsync(() =>
            Task.FromResult(alerts.Active.Any(alert => alert is { Kind: AlertKinds.GuestCrashed, Target: "guest/102" }))
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_full_disk_names_its_cause_and_the_fix_that_it_waits_for_and_then_runs_its_own()
    {
        await using var rig = await StartAsync("three-nodes", [], ("Investigation:Automatic", "true"));
        var incidents = rig.Services.GetRequiredService<IncidentStore>();
        var demo = rig.Services.GetRequiredService<DemoSimulator>();
        await demo.AddFaultAsync("disk-fill", "nfs", new Dictionary<string, string> { ["to-percent"] = "97" });
        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/disk", null, HttpStatusCode.NoContent);
        await rig.AdvanceUntilAsync(async () =>
            incidents.Open.Count(i => i.LikelyCause is not null) == 2
            && await ReadAsync(rig, "disk") is { State: SceneState.Waiting }
        );
        var proposed = (await ReadAsync(rig, "disk"))!;
        var other = incidents.Open.Single(i => i.Target is "storage/nfs");
        Assert.Matches(
            @"^Backups of \w+ \(\d+\) take the most space on storage local, which is 97% full\.",
            proposed.Message
        );
        Assert.StartsWith(
            "Files or snapshots that Proxmox does not list take",
            other.LikelyCause,
            StringComparison.Ordinal
        );

        RemediationAttempt attempt = new(
            rig.Services.GetRequiredService<TimeProvider>().GetUtcNow(),
            "reclaim-storage",
            null,
            null
        );
        await ChangeAsync(other.Id, i => i with { State = IncidentState.Verifying, Attempts = [attempt] });
        await ChangeAsync(proposed.IncidentToReview!, i =>
            i with
            {
                State = IncidentState.Diagnosing,
                Blocked = "Blocked.",
            }
        );
        Assert.EndsWith(
            $"waits until the fix for {other.Name} has finished…",
            (await ReadAsync(rig, "disk"))!.Message,
            StringComparison.Ordinal
        );

        await ChangeAsync(other.Id, _ => other);
        await ChangeAsync(proposed.IncidentToReview!, i => i with { State = IncidentState.Proposed, Blocked = null });
        await TakeStepAsync(rig, proposed);
        Assert.Null((await ReadAsync(rig, "disk"))!.IncidentToReview);

        Task ChangeAsync(string id, Func<Incident, Incident?> change) =>
            incidents.ChangeAsync(id, "incident.changed", "Changed by the test.", change, null, ToolRig.Cancellation);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_broken_edit_appears_in_the_timeline_and_the_lab_record_without_its_file()
    {
        const string Change = "Applied “Raise the upload limit”; it failed, and its files were restored";
        await using var rig = await StartAsync("three-nodes", []);

        await PlayAsync(rig, "edit");

        Assert.Equal([Change], await ListAsync("vmid=100"));
        Assert.Equal([$"web (100): {Change}"], await ListAsync("node=pve1"));
        Assert.Empty(await ListAsync("node=pve2"));
        var record = await rig
            .Services.GetRequiredService<LabRecordReader>()
            .ReadAsync([GetCluster(rig)], LabPart.Changes, ToolRig.Cancellation);
        Assert.Contains($"| web (100): {Change} | pve1 | admin |", LabMarkdown.Write(record), StringComparison.Ordinal);

        async Task<List<string?>> ListAsync(string query)
        {
            var path = $"/api/clusters/demo/changes?{query}";
            var timeline = await rig.SendAsync(HttpMethod.Get, path, null, HttpStatusCode.OK);
            Assert.DoesNotContain("shop.conf", timeline.ToString(), StringComparison.Ordinal);
            return
            [
                .. from entry in timeline.GetProperty("entries").EnumerateArray()
                where entry.GetProperty("kind").GetString() is "insideGuest"
                select entry.GetProperty("summary").GetString(),
            ];
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_step_that_the_user_removes_from_the_job_is_skipped()
    {
        await using var rig = await StartAsync("three-nodes", []);
        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/job", null, HttpStatusCode.NoContent);
        var offer = (await ReadAsync(rig, "job"))!;
        var call = offer.Call!.Call;
        var arguments = JsonNode.Parse(call.Arguments)!;
        arguments["steps"]!.AsArray().RemoveAt(0);

        await TakeStepAsync(rig, offer with { Call = new("", call with { Arguments = arguments.ToJsonString() }) });
        await rig.AdvanceUntilAsync(async () => await ReadAsync(rig, "job") is { State: SceneState.Done });

        Assert.Equal([1], (await ReadAsync(rig, "job"))!.Skipped);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Nodes_that_stay_on_because_the_power_returns_are_not_shown_as_powered_off_and_woken()
    {
        await using var rig = await StartAsync("homelab", []);
        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/power", null, HttpStatusCode.NoContent);
        await rig.AdvanceUntilAsync(async () => await ReadAsync(rig, "power") is { Stage: 1 });

        await rig.SendAsync(HttpMethod.Put, "/api/ups/demo/power", new { cut = false }, HttpStatusCode.NoContent);
        await rig.AdvanceUntilAsync(async () => await ReadAsync(rig, "power") is { State: SceneState.Done });

        Assert.Equal([2, 3], (await ReadAsync(rig, "power"))!.Skipped);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_rolling_update_runs_without_a_passphrase()
    {
        await using var rig = await StartAsync("three-nodes", []);
        var call = new SceneCall(
            "",
            new("rolling_update", """{"nodes":["pve3"],"upgrade":false,"allow_shutdown":true}""", "")
        );
        var updates = rig.Services.GetRequiredService<RollingUpdateStore>();
        RollingUpdate? update = null;

        await TakeStepAsync(rig, new(SceneState.Waiting, 0, "") { Call = call });
        await rig.AdvanceUntilAsync(async () =>
            (update = await updates.FindLatestAsync(DemoSimulator.Key, ToolRig.Cancellation))
                is { State: not RollingUpdateState.Running }
        );

        Assert.True(update!.State is RollingUpdateState.Completed, $"{update}");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_daily_digest_leaves_the_demo_out_beside_a_real_cluster(bool hasRealCluster)
    {
        await using var rig = await StartAsync("three-nodes", hasRealCluster ? [1] : []);
        var events = rig.Services.GetRequiredService<EventLog>();
        var now = rig.Services.GetRequiredService<TimeProvider>().GetUtcNow();
        var recommendations = rig.Services.GetRequiredService<HealthScanWorker>().Recommendations;
        await recommendations.AddAsync(
            new()
            {
                Type = "finding.new",
                Severity = Severity.Warning,
                Source = Source.Monitor,
                Cluster = DemoSimulator.Key,
                Summary = "A recommendation in the demo.",
            },
            new()
            {
                Id = "demo",
                Kind = "example",
                Cluster = DemoSimulator.Key,
                Target = "cluster",
                Summary = "A recommendation in the demo.",
                Rank = 1,
                State = RecommendationState.New,
                FoundAt = now.AddSeconds(1),
            },
            ToolRig.Cancellation
        );

        await rig
            .Services.GetRequiredService<DailyDigest>()
            .CreateIfDueAsync(TimeOnly.FromDateTime(now.UtcDateTime), TimeZoneInfo.Utc, ToolRig.Cancellation);

        var digests = await events.ReadAsync(new() { Type = "digest.ready", From = now }, ToolRig.Cancellation);
        var digest = Assert.Single(digests.Items).Event.Data!.Value;
        var text = digest.GetProperty("text").GetString()!;
        Assert.Equal(!hasRealCluster, digest.GetProperty("simulated").GetBoolean());
        Assert.Equal(!hasRealCluster, text.Contains("A recommendation in the demo.", StringComparison.Ordinal));
        Assert.Equal(!hasRealCluster, text.Contains("simulated", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_power_cut_waits_for_the_other_scenes_and_viewers_cannot_play()
    {
        await using var rig = await StartAsync("three-nodes", []);
        var server = rig.Tools.Cluster.Server;
        await server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = await server.SignInAsync("vera");

        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/job", null, HttpStatusCode.NoContent);
        var refusal = await rig.SendAsync(HttpMethod.Post, $"{Scenes}/power", null, HttpStatusCode.Conflict);
        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/flood", null, HttpStatusCode.NotFound);
        using var asViewer = await server.SendAsync(HttpMethod.Post, $"{Scenes}/crash", viewer.Access);

        Assert.Equal(
            "“Propose a job” is still playing. Finish or reset it first.",
            refusal.GetProperty("detail").GetString()
        );
        Assert.Equal(HttpStatusCode.Forbidden, asViewer.StatusCode);
    }

    private static LiveCluster GetCluster(PowerRig rig) => rig.Tools.Cluster.Clusters.Find(DemoSimulator.Key)!;

    private static async Task<PowerRig> StartAsync(string scenario, int[] seeds, params (string, string)[] settings)
    {
        var cluster = await ClusterRig.StartAsync(
            seeds,
            [
                ("Demo:Scenario", scenario),
                ("Demo:Showcase", "true"),
                ("Demo:SmartHome", "false"),
                ("Auth:AccessMinutes", "60"),
                ("Safety:PlanSeconds", "40"),
                // The demo uses its own loopback port. Should that break, the packets must not be broadcast.
                ("Wake:Nodes:0:Address", "127.0.0.1"),
                ("Wake:Nodes:0:Port", $"{TestPorts.Next()}"),
                .. settings,
            ],
            sharesClockWithDemo: true
        );
        var rig = new PowerRig(new() { Cluster = cluster }, null) { ClusterKey = DemoSimulator.Key };
        var checks = rig.Services.GetRequiredService<PendingUpdateCache>();
        await rig.AdvanceUntilAsync(() => Task.FromResult(checks.List(GetCluster(rig)).Items.Count > 0));
        await rig.AdvanceAsync(TimeSpan.FromSeconds(10));
        return rig;
    }

    private static async Task<SceneProgress?> ReadAsync(PowerRig rig, string id)
    {
        var list = await rig.SendAsync(HttpMethod.Get, Scenes, null, HttpStatusCode.OK);
        return list.Deserialize(ShowcaseJson.Default.SceneList)!.Items.Single(scene => scene.Id == id).Progress;
    }

    /// <summary>Starts a scene and takes each step that it offers, as a visitor would.</summary>
    private static async Task PlayAsync(PowerRig rig, string id)
    {
        await rig.SendAsync(HttpMethod.Post, $"{Scenes}/{id}", null, HttpStatusCode.NoContent);
        while (true)
        {
            SceneProgress? progress = null;
            await rig.AdvanceUntilAsync(async () =>
                (progress = await ReadAsync(rig, id))?.State is not SceneState.Playing
            );
            if (progress is not { State: SceneState.Waiting })
            {
                Assert.True(progress?.State is SceneState.Done, $"{id}: {progress}");
                return;
            }

            await TakeStepAsync(rig, progress);
            await rig.AdvanceUntilAsync(async () => (await ReadAsync(rig, id))?.Message != progress.Message);
        }
    }

    private static async Task TakeStepAsync(PowerRig rig, SceneProgress progress)
    {
        if (progress.CanRestorePower)
        {
            await rig.SendAsync(HttpMethod.Put, "/api/ups/demo/power", new { cut = false }, HttpStatusCode.NoContent);
            return;
        }

        string? approval;
        if (progress.Call?.Call is { } call)
        {
            var arguments = JsonSerializer.Deserialize<Dictionary<string, object>>(call.Arguments)!;
            arguments["cluster"] = DemoSimulator.Key;
            var (status, answer) = await rig.Tools.WithClockAsync(rig.Tools.CallAsync(call.Tool, arguments));
            Assert.True(status is HttpStatusCode.Accepted, $"{status} {answer}");
            approval = answer.GetProperty("approval").GetProperty("id").GetString();
        }
        else
        {
            var path = $"/api/incidents/{progress.IncidentToReview}/plan";
            approval = (await rig.SendAsync(HttpMethod.Post, path, null, HttpStatusCode.OK))
                .GetProperty("approvalId")
                .GetString();
        }

        var decided = await rig.Tools.WithClockAsync(
            rig.Tools.SendAsync(
                """{"decision":"approve"}""",
                path: $"/api/approvals/{approval}/decide",
                respondAsync: true
            )
        );
        Assert.True(decided.Status is HttpStatusCode.OK or HttpStatusCode.Accepted, $"{decided}");
    }
}
