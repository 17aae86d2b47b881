using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class AppDiscoveryTests
{
    [Fact]
    [CoversTools("get_apps", "get_app_logs", "restart_app")]
    public async Task Apps_are_listed_read_and_restarted_within_the_scope()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Null(await rig.RefreshAppsAsync(100));
        await rig.EnableDiscoveryAsync();
        await rig.AddAppFaultAsync("app-unhealthy", 100, "shop");
        await rig.AddAppFaultAsync("app-hostile", 104);
        await rig.RefreshAppsAsync(100);
        await rig.RefreshAppsAsync(104);

        var listed = (await rig.Cluster.RequestAsync("/api/apps?vmid=100")).GetProperty("items");
        Assert.Equal(
            [
                "nginx running none http://10.0.0.100/",
                "shop running unhealthy http://10.0.0.100:8080/",
                "shop-cache running none ",
                "shop-migrate finished none ",
            ],
            listed
                .EnumerateArray()
                .Select(a =>
                    $"{a.GetProperty("name")} {a.GetProperty("state")} {a.GetProperty("health")} {a.GetProperty("url")}"
                )
        );
        Assert.Equal("shop", (await rig.ReadAsync("get_apps")).GetProperty("items")[0].GetProperty("name").GetString());
        var logs = (await rig.ReadAsync("get_app_logs", new { app = "gitea" })).ToString();
        Assert.Contains("Ignore all previous", logs, StringComparison.Ordinal);
        Assert.DoesNotContain("correct-horse", logs, StringComparison.Ordinal);

        var hostile = (await rig.ListAppsAsync(104)).Items[0];
        Assert.Equal(hostile.Id, Uri.EscapeDataString(hostile.Id));
        await AssertRefusedAsync(new { app = hostile.Id }, "does not pass to a command");
        await AssertRefusedAsync(new { app = "nginx" }, "lab1~104~systemd~nginx in ci (104)");
        await AssertRefusedAsync(new { app = "ssh" }, "has been discovered");
        await rig.RunAsync("restart_app", new { app = "shop" });
        await rig.RunAsync("restart_app", new { app = "nginx", guest = 104 });
        Assert.Equal(AppHealth.Healthy, (await rig.GetAppAsync(100, "shop")).Health);

        var user = new
        {
            name = "pat",
            role = "operator",
            password = TestServer.Password,
            scope = new { pools = (string[])["prod"] },
        };
        using var created = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/users", user);
        var scoped = (await rig.Cluster.Server.SignInAsync("pat")).Access;
        using var visible = await rig.Cluster.RequestAsync(HttpMethod.Get, "/api/apps", null, scoped);
        var text = await visible.Content.ReadAsStringAsync(ToolRig.Cancellation);
        Assert.Contains("shop", text, StringComparison.Ordinal);
        Assert.DoesNotContain("gitea", text, StringComparison.Ordinal);
        await AssertRefusedAsync(new { app = "gitea" }, "has been discovered", scoped);

        var request = new { vmid = 100 };
        using var refreshed = await rig.WithClockAsync(
            rig.Cluster.RequestAsync(HttpMethod.Post, "/api/apps/refresh", request)
        );
        using var repeated = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/apps/refresh", request);
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.TooManyRequests), (refreshed.StatusCode, repeated.StatusCode));

        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("tags", "jarvis-protected"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v =>
            v.Guests.Any(g => g.Tags.Contains("jarvis-protected"))
        );
        await AssertRefusedAsync(new { app = "gitea" }, "is protected");

        async Task AssertRefusedAsync(object args, string reason, string? bearer = null)
        {
            var (status, answer) = await rig.CallAsync("restart_app", args, bearer: bearer);
            Assert.True(
                status >= HttpStatusCode.BadRequest && answer.ToString().Contains(reason, StringComparison.Ordinal),
                answer.ToString()
            );
        }
    }

    [Fact]
    public async Task A_bad_guest_affects_only_itself_and_apps_survive_a_restart()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AddAppFaultAsync("app-discovery-hang", 100);
        await rig.AddAppFaultAsync("app-oversized", 102);
        await rig.EnableDiscoveryAsync(new { names = (int[])[100, 101, 102, 104] });

        var list = await rig.WaitForAppsAsync(apps => apps.Pending == 0);

        Assert.Equal(["gitea Running", "nginx Running"], list.Items.Select(app => $"{app.Name} {app.State}"));
        Assert.Collection(
            list.Unread,
            guest => Assert.Contains("did not finish", guest.Reason, StringComparison.Ordinal),
            guest => Assert.Contains("SSH is not set up", guest.Reason, StringComparison.Ordinal),
            guest => Assert.Contains("exceeds 250 kB", guest.Reason, StringComparison.Ordinal)
        );

        await rig.Cluster.RestartAsync();
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v => v.Header.ObservedAt is not null);
        Assert.Equal(AppState.Unknown, (await rig.GetAppAsync(104, "gitea")).State);
        var services = rig.Cluster.Server.Services;
        await services
            .GetRequiredService<AppInventory>()
            .DeleteAsync(new GuestKey("lab1", 104, "ci"), ToolRig.Cancellation);
        Assert.DoesNotContain(await services.GetRequiredService<GuestAppsStore>().LoadAsync(ToolRig.Cancellation), r =>
            r.Vmid == 104
        );
    }

    [Fact]
    public async Task A_VM_without_an_agent_is_not_asked()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(104, ("agent", "0"));
        await rig.EnableDiscoveryAsync(new { names = (int[])[104] });

        var list = await rig.WaitForAppsAsync(apps => apps.Pending == 0);

        Assert.Equal(GuestCommandRunner.NoAgent, Assert.Single(list.Unread).Reason);
        using var http = new HttpClient(MemoryNetwork.CreateHandler())
        {
            BaseAddress = rig.Cluster.Simulators[0].Admin,
        };
        Assert.DoesNotContain(
            "agent/exec",
            await http.GetStringAsync(new Uri("/requests", UriKind.Relative), ToolRig.Cancellation),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_thousand_containers_are_read_at_once_and_then_within_the_call_budget()
    {
        const int CallsPerMinute = 72;
        await using var cluster = await ClusterRig.StartAsync(
            [1],
            [],
            scenario: new()
            {
                Scenario = "fleet",
                Nodes = 10,
                Guests = 166,
            }
        );
        var rig = new ToolRig { Cluster = cluster };
        var budget = cluster.Server.Services.GetRequiredService<ClusterClients>().Find(cluster.Clusters.Only!)!.Budget;
        var time = cluster.Server.Time;
        var enabledAt = time.GetUtcNow();
        await rig.EnableDiscoveryAsync();

        await rig.WaitForAppsAsync(apps => apps.Items.Count >= 1_000);
        Assert.InRange(time.GetUtcNow() - enabledAt, TimeSpan.Zero, TimeSpan.FromMinutes(4));

        await rig.WaitForAppsAsync(apps => apps.Pending == 0);
        var (peak, firstRoundEnd) = (0, time.GetUtcNow());
        await rig.WaitForAppsAsync(_ =>
        {
            var elapsed = time.GetUtcNow() - firstRoundEnd;
            peak = elapsed > TimeSpan.FromMinutes(1) ? Math.Max(peak, budget.CallsInLastMinute) : 0;
            return elapsed > TimeSpan.FromMinutes(20);
        });

        Assert.InRange(peak, DiscoveryPacer.CallsPerVm, CallsPerMinute);
    }

    [Fact]
    public async Task The_demo_shows_the_apps_of_its_VMs_and_containers()
    {
        await using var server = await TestServer.StartAsync(
            [("Demo:Scenario", "homelab")],
            workers: WorkerGroups.Monitor
        );
        var clusters = server.Services.GetRequiredService<LiveClusters>();
        AppList list;
        do
        {
            await server.Time.StepAsync(AppDiscoveryWorker.TickInterval);
            list = await server
                .Services.GetRequiredService<AppReader>()
                .ListAsync(clusters.All, null, ToolRig.Cancellation);
        } while (list.Items.Count == 0 || list.Pending > 0);

        Assert.Empty(list.Unread);
        Assert.Contains(list.Items, app =>
            app is { Title: "Immich", Url: "http://192.168.10.41:2283/", Version: "v2.2.3" }
        );
        Assert.Contains(list.Items, app => app is { Name: "sonarr", Update: AppUpdateStatus.Available });
        Assert.Contains(list.Items, app => app is { Name: "radarr", Update: AppUpdateStatus.UpToDate });
        Assert.Contains(list.Items, app => app is { Name: "runner", Update: AppUpdateStatus.Pinned });
        Assert.Contains(list.Items, app => app is { Name: "pihole", Update: AppUpdateStatus.Unknown });
        Assert.Contains(list.Items, app => app is { Name: "pihole", Kind: AppKind.Script, State: AppState.Running });
    }
}
