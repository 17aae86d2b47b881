using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>App discovery on the first cluster of a <see cref="ToolRig"/>.</summary>
internal static class AppRig
{
    public static async Task EnableDiscoveryAsync(this ToolRig rig, object? selector = null)
    {
        var body = new
        {
            enabled = true,
            cluster = rig.Cluster.Clusters.All[0].Key,
            selector,
        };
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Put, "/api/apps/settings", body);
        Assert.True(
            response.StatusCode is HttpStatusCode.OK,
            await response.Content.ReadAsStringAsync(ToolRig.Cancellation)
        );
    }

    /// <summary>Reads one guest now, without waiting for the worker.</summary>
    public static Task<GuestAppRecord?> RefreshAppsAsync(this ToolRig rig, int vmid)
    {
        return rig.WithClockAsync(RefreshAsync());

        async Task<GuestAppRecord?> RefreshAsync()
        {
            var services = rig.Cluster.Server.Services;
            var cluster = rig.Cluster.Clusters.All[0];
            var handle = services
                .GetRequiredService<TargetResolver>()
                .CreateHandle(cluster, cluster.Current.Guest(vmid)!);
            return await services.GetRequiredService<AppRefresher>().RefreshAsync(handle, ToolRig.Cancellation);
        }
    }

    public static Task<AppList> ListAppsAsync(this ToolRig rig, int? vmid = null) =>
        rig
            .Cluster.Server.Services.GetRequiredService<AppReader>()
            .ListAsync(rig.Cluster.Clusters.All, vmid, ToolRig.Cancellation);

    public static async Task<AppItem> GetAppAsync(this ToolRig rig, int vmid, string name) =>
        Assert.Single((await rig.ListAppsAsync(vmid)).Items, app => app.Name == name);

    /// <summary>Advances the clock by ticks of the worker until the list meets the condition.</summary>
    public static async Task<AppList> WaitForAppsAsync(this ToolRig rig, Func<AppList, bool> condition)
    {
        for (var ticks = 0; ; ticks++)
        {
            await rig.Cluster.Server.Time.WaitUntilIdleAsync();
            var list = await rig.ListAppsAsync();
            if (condition(list))
            {
                return list;
            }

            Assert.True(ticks < 400, JsonSerializer.Serialize(list));
            rig.Cluster.Server.Time.Advance(AppDiscoveryWorker.TickInterval);
        }
    }

    public static Task<string> AddAppFaultAsync(this ToolRig rig, string kind, int vmid, string? app = null) =>
        rig
            .Cluster.Simulators[0]
            .AddFaultAsync(
                kind,
                $"{vmid}",
                app is null ? null : new Dictionary<string, string> { ["app"] = app },
                ToolRig.Cancellation
            );
}
