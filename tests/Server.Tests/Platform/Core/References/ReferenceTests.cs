using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Maintenance.Power;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Messaging;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>No setting refers to something that does not exist.</summary>
[WithWorkers(WorkerGroups.All & ~WorkerGroups.Monitoring)]
public sealed class ReferenceTests
{
    private const string Rules = "/api/notifications/settings";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Unknown_id_is_refused_by_name()
    {
        await using var rig = await ToolRig.StartAsync(WorkerGroups.Incidents);
        const string User = """ "name":"eve","role":"viewer","password":"a long throwaway phrase" """;
        const string Limits =
            """ "twoPersons":[],"writesPerHour":9,"writesPerIncident":9,"requestsPerMinute":9,"approvalMinutes":9 """;
        (string Route, string Body, string Target)[] requests =
        [
            ($"PUT {Rules}", """{"routes":[{"name":"r","clusters":["lba1"]}]}""", "cluster 'lba1'"),
            ($"PUT {Rules}", """{"routes":[{"name":"r","channels":[0]}]}""", "channel 0"),
            ("POST /api/users", """{"scope":{"clusters":["lba1"]},""" + User + "}", "cluster 'lba1'"),
            ("POST /api/users", """{"scope":{"pools":["Prod"]},""" + User + "}", "pool 'Prod'"),
            (
                "POST /api/keys",
                """{"scope":{"pools":["x"]},"name":"k","role":"viewer","ceiling":"green"}""",
                "pool 'x'"
            ),
            ("PUT /api/policy", """{"protected":[{"kind":"guest","pool":"x"}],""" + Limits + "}", "pool 'x'"),
            ("PUT /api/policy", """{"protected":[{"kind":"storage","id":"x"}],""" + Limits + "}", "storage 'x'"),
            ("PUT /api/monitor/settings", """{"targets":{"lba1 guest/100":{}}}""", "cluster 'lba1'"),
            ("PUT /api/monitor/settings", """{"targets":{"lab1 storage/pve1/x":{}}}""", "storage 'x'"),
            ("PUT /api/apps/settings", """{"enabled":true,"selector":{"pool":"x"}}""", "pool 'x'"),
            ("PUT /api/home/settings", """{"presence":{"cluster":"x","node":"pve1"}}""", "cluster 'x'"),
            ("PUT /api/cameras/settings/rules", """{"model":"x"}""", "model 'x'"),
            ("POST /api/custom-runbooks", CreateRunbook("x"), "pool 'x'"),
            ("POST /api/tools/execute", CreateBackupJob("x"), "no pool x"),
            (
                "POST /api/tools/execute",
                """{"tool":"create_schedule","args":{"tool":"notify","args":{"text":"a","channel":"x"},"schedule":"daily"}}""",
                "no channel x"
            ),
        ];

        foreach (var (route, body, target) in requests)
        {
            var (status, answer) = await rig.SendAsync(
                body,
                path: route.Split(' ')[1],
                method: new(route.Split(' ')[0])
            );
            Assert.True((int)status is 400 or 409, $"{route} {body}: {status} {answer}");
            Assert.Contains(target, answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Pool_that_is_deleted_in_Proxmox_is_reported_with_its_settings()
    {
        await using var rig = await ToolRig.StartAsync(WorkerGroups.Incidents);
        await rig.SendToProxmoxAsync(HttpMethod.Post, "/pools", ("poolid", "empty"));
        await SendAsync(rig.Cluster, "POST /api/tools/execute", CreateBackupJob("empty"));
        await SendAsync(rig.Cluster, "POST /api/custom-runbooks", CreateRunbook("empty"));
        await AddUserAsync(rig.Cluster, "eve", """{"pools":["empty"]}""");
        Assert.Empty(await ScanAsync(rig.Cluster));

        await rig.SendToProxmoxAsync(HttpMethod.Delete, "/pools/empty");

        var evidence = Assert.Single(Assert.Single(await ScanAsync(rig.Cluster)).Evidence);
        Assert.Equal("pool 'empty'", evidence.Label);
        Assert.Contains("Runbook restart", evidence.Value, StringComparison.Ordinal);
        Assert.Contains("The scope of a user", evidence.Value, StringComparison.Ordinal);
        await SendAsync(rig.Cluster, "PATCH /api/users/eve", """{"role":"operator","scope":{"pools":["empty"]}}""");
    }

    [Fact]
    public async Task Removed_channel_leaves_its_rules_valid_and_their_alerts_delivered()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        var removed = await rig.AddWebhookChannelAsync(new("http://127.0.0.1:9/"), "Old");
        await rig.AddWebhookChannelAsync(hook.Address);
        await rig.SaveSettingsAsync(
            new { groupSeconds = 0, routes = new[] { new { name = "Night", channels = new[] { removed } } } }
        );
        Assert.Equal(
            ["Routing rule Night: It will send to all other channels."],
            await ListEffectsAsync(rig.Server, rig.AdminToken, "channel", "Old")
        );

        var view = await rig.SendAsync(HttpMethod.Delete, $"/channels/{removed}");

        await rig.SaveSettingsAsync(view.GetProperty("settings"));
        await rig.PostAlertEventAsync("raised", "a1", "The disk is full.");
        await rig.WaitUntilAsync(() => hook.Requests.Count == 1);
    }

    [Fact]
    public async Task Stored_rule_with_an_unknown_cluster_blocks_no_save_and_drops_no_alert()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(hook.Address);
        var stored = new NotificationSettings { Routes = [new() { Name = "Lab", Clusters = ["lba"] }] };
        await rig.Server.Services.GetRequiredService<Documents<NotificationSettings>>().SaveAsync(stored, Cancellation);

        await rig.SaveSettingsAsync(
            new { groupSeconds = 0, routes = new[] { new { name = "Lab", stored.Routes[0].Clusters } } }
        );

        await rig.PostAlertEventAsync("raised", "a1", "The disk is full.");
        await rig.WaitUntilAsync(() => hook.Requests.Count == 1);
    }

    [Fact]
    public async Task Removed_channel_turns_off_its_Telegram_chat()
    {
        await using var rig = await TelegramRig.StartAsync();

        await SendAsync(rig.Lab.Cluster, $"DELETE /api/notifications/channels/{rig.ChannelId}");

        var settings = await rig.Lab.Cluster.RequestAsync("/api/messenger/settings");
        Assert.False(settings.GetProperty("enabled").GetBoolean());
        Assert.Equal(JsonValueKind.Null, settings.GetProperty("channelId").ValueKind);
    }

    [Fact]
    public async Task Removed_cluster_is_taken_out_of_rules_scopes_and_grants_without_widening_them()
    {
        await using var rig = await ClusterRig.StartAsync([1], [], workers: WorkerGroups.Incidents);
        await rig.AddAsync("lab", await rig.SimulateAsync(2));
        await SendAsync(
            rig,
            $"PUT {Rules}",
            """{"routes":[{"name":"A","clusters":["lab"]},{"name":"B","clusters":["lab","lab1"]}]}"""
        );
        await AddUserAsync(rig, "eve", """{"clusters":["lab"],"tags":["web"]}""");
        await SendAsync(
            rig,
            "POST /api/keys",
            """
            {"name":"ci","role":"operator","ceiling":"green","scope":{"clusters":["lab","lab1"]},
             "grants":[{"tool":"stop_vm","targets":[{"cluster":"lab","kind":"guest","id":"100"}]}]}
            """
        );
        Assert.Equal(
            [
                "API key ci: Access to this cluster will be removed.",
                "Routing rule A: It will be deleted.",
                "Routing rule B: It will apply to its other clusters.",
                "User eve: All access will be removed, because the scope has no other cluster.",
            ],
            await ListEffectsAsync(rig.Server, rig.Signed.Access, "cluster", "lab")
        );

        await SendAsync(rig, "DELETE /api/clusters/lab");

        Assert.Empty(await ListEffectsAsync(rig.Server, rig.Signed.Access, "cluster", "lab"));
        var route = Assert.Single(
            (await rig.RequestAsync("/api/notifications"))
                .GetProperty("settings")
                .GetProperty("routes")
                .EnumerateArray()
        );
        Assert.Equal("""["lab1"]""", route.GetProperty("clusters").GetRawText());
        var key = (await rig.RequestAsync("/api/keys"))[0];
        Assert.Equal("""["lab1"]""", key.GetProperty("scope").GetProperty("clusters").GetRawText());
        Assert.Empty(key.GetProperty("grants").EnumerateArray());
        var eve = (await rig.Server.SignInAsync("eve", TestServer.Password)).Access;
        using var visible = await rig.RequestAsync(HttpMethod.Get, "/api/clusters", bearer: eve);
        Assert.Equal("[]", await visible.Content.ReadAsStringAsync(Cancellation));
    }

    [Fact]
    public async Task Last_rule_outlives_its_cluster()
    {
        await using var rig = await ClusterRig.StartAsync([], [], workers: WorkerGroups.Incidents);
        await rig.AddAsync("lab", await rig.SimulateAsync(1));
        await SendAsync(rig, $"PUT {Rules}", """{"routes":[{"name":"A","clusters":["lab"]}]}""");

        await SendAsync(rig, "DELETE /api/clusters/lab");

        var settings = await rig.Server.Services.GetRequiredService<ChannelStore>().ReadSettingsAsync(Cancellation);
        Assert.Empty(Assert.Single(settings.Routes).Clusters);
    }

    [Fact]
    public async Task Removed_UPS_turns_off_its_power_plan_as_announced()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.SetUpPlanAsync();
        var lab = rig.Tools.Cluster;
        Assert.Equal(
            ["The power plan of lab1: It will be turned off, and stops protecting the cluster in a power cut."],
            await ListEffectsAsync(lab.Server, lab.Signed.Access, "ups", rig.UpsKey)
        );

        await rig.SendAsync(HttpMethod.Delete, $"/api/ups/{rig.UpsKey}", null, HttpStatusCode.NoContent);

        var plan = (await rig.SendAsync(HttpMethod.Get, "/api/power", null, HttpStatusCode.OK)).GetProperty("plan");
        Assert.Equal("Its UPS was removed. Set up the power plan again.", plan.GetProperty("refusal").GetString());
    }

    [Fact]
    public async Task Connected_cluster_cannot_be_added_again_through_another_node()
    {
        await using var rig = await ClusterRig.StartAsync([], [], workers: WorkerGroups.Incidents);
        var simulator = await rig.SimulateAsync(1);
        var existing = await rig.AddAsync("lab", simulator);

        using var refused = await rig.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key = "again",
                address = simulator.Endpoints[1].Authority,
                fingerprint = simulator.Fingerprints["pve2"],
                token = simulator.Token,
            }
        );

        var problem = await ProblemResponse.AssertAsync(HttpStatusCode.Conflict, "CLUSTER_CONNECTED", refused);
        Assert.Contains(
            $"as {existing.Entry.Name}.",
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        await rig.AddAsync("other", await rig.SimulateAsync(2));
    }

    private static string CreateBackupJob(string pool) =>
        $$"""{"tool":"create_backup_job","args":{"storage":"nfs","schedule":"sun 01:00","pool":"{{pool}}"},"confirmed":true}""";

    private static string CreateRunbook(string pool) =>
        JsonSerializer.Serialize(
            new
            {
                yaml = $"name: restart\ntrigger:\n  alert: guest-crashed\n  selector:\n    pools: [{pool}]\n"
                    + "steps:\n  - tool: start_vm\n    args:\n      guest: ${guest}\n",
            }
        );

    private static Task AddUserAsync(ClusterRig rig, string name, string scope) =>
        SendAsync(
            rig,
            "POST /api/users",
            $$"""{"name":"{{name}}","role":"viewer","scope":{{scope}},"password":"{{TestServer.Password}}"}"""
        );

    private static async Task SendAsync(ClusterRig rig, string route, string? body = null)
    {
        var request = rig.RequestAsync(
            new(route.Split(' ')[0]),
            route.Split(' ')[1],
            body is null ? null : JsonElement.Parse(body)
        );
        using var response = await rig.Server.Time.RunUntilAsync(request, TimeSpan.FromMilliseconds(250));
        Assert.True(response.IsSuccessStatusCode, $"{route}: {await response.Content.ReadAsStringAsync(Cancellation)}");
    }

    private static async Task<List<string>> ListEffectsAsync(TestServer server, string bearer, string kind, string id)
    {
        using var response = await server.SendAsync(HttpMethod.Get, $"/api/references?kind={kind}&id={id}", bearer);
        return
        [
            .. JsonElement
                .Parse(await response.Content.ReadAsStringAsync(Cancellation))
                .EnumerateArray()
                .Select(item => $"{item.GetProperty("setting")}: {item.GetProperty("effect")}")
                .Order(StringComparer.Ordinal),
        ];
    }

    private static async Task<List<Recommendation>> ScanAsync(ClusterRig rig)
    {
        var services = rig.Server.Services;
        var scan = ActivatorUtilities.CreateInstance<HealthScan>(services, rig.Clusters.Only!);
        await services
            .GetServices<IHealthScanStep>()
            .OfType<BrokenReferenceScan>()
            .Single()
            .RunAsync(scan, Cancellation);
        Assert.Contains((BrokenReferenceScan.Kind, "cluster"), scan.Checked);
        return scan.Recommendations;
    }
}
