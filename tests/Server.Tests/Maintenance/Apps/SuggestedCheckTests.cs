using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.All)]
public sealed class SuggestedCheckTests
{
    private const string Route = "/api/service-checks/suggestions";

    [Fact]
    public async Task Only_a_check_that_passes_is_suggested_until_it_is_accepted()
    {
        await using var healthy = await FakeWebhookServer.StartAsync();
        await using var withLogin = await FakeWebhookServer.StartAsync();
        withLogin.Respond = _ => (401, "{}");
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [], TestWorkers.Remove<AppDiscoveryWorker>),
        };
        await rig.EnableDiscoveryAsync(new { names = (int[])[100] });
        var record = (await rig.RefreshAppsAsync(100))!;
        var cluster = rig.Cluster.Clusters.Only!;
        Assert.Equal(
            ["nginx http http://10.0.0.100/", "shop http http://10.0.0.100:8080/"],
            Describe(await ListAsync())
        );

        await rig.Cluster.Server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = await rig.Cluster.Server.SignInAsync("vera");
        using var refusal = await rig.Cluster.RequestAsync(HttpMethod.Get, Route, bearer: viewer.Access);
        Assert.Equal(HttpStatusCode.Forbidden, refusal.StatusCode);

        GuestApp[] apps =
        [
            CreateApp("gitea", healthy.Address.Port, 3000),
            CreateApp("grafana", withLogin.Address.Port, 3000),
            CreateApp("redis", TestPorts.Next(), 6379),
        ];
        await StoreAsync(record with { Address = "127.0.0.1", Apps = [CreateApp("site", healthy.Address.Port, 80)] });
        Assert.True(record.IsSimulated);
        Assert.Empty(await ListAsync());
        Assert.Empty(healthy.Requests);

        await StoreAsync(record with { Address = "127.0.0.1", Apps = apps, IsSimulated = false });
        var suggested = await ListAsync();
        Assert.Equal(
            [$"gitea http http://127.0.0.1:{healthy.Address.Port}/api/healthz", "grafana tcp 127.0.0.1"],
            Describe(suggested)
        );

        Assert.False(suggested[0].GetProperty("settings").GetProperty("verifyCertificate").GetBoolean());

        foreach (var check in suggested)
        {
            var body = new { vmid = 100, settings = check.GetProperty("settings") };
            using var response = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/service-checks", body);
            Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        }

        Assert.Empty(await ListAsync());

        Task StoreAsync(GuestAppRecord stored) =>
            rig
                .Cluster.Server.Services.GetRequiredService<AppInventory>()
                .UpdateAsync(cluster, cluster.Current.Guest(100)!, _ => stored, ToolRig.Cancellation);

        async Task<List<JsonElement>> ListAsync() =>
            [.. (await rig.Cluster.RequestAsync(Route)).GetProperty("items").EnumerateArray()];
    }

    private static GuestApp CreateApp(string name, int port, int innerPort) =>
        new(AppKind.Docker, name)
        {
            Container = new(AppKind.Docker, name, name, name, name, "running"),
            Ports = [new("tcp", "0.0.0.0", port, innerPort)],
            LastStatus = new(AppState.Running, AppHealth.None),
        };

    private static IEnumerable<string> Describe(List<JsonElement> checks) =>
        checks
            .Select(check => check.GetProperty("settings"))
            .Select(s => $"{s.GetProperty("name")} {s.GetProperty("kind")} {s.GetProperty("target")}");
}
