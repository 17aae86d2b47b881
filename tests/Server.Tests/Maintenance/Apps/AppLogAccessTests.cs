using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.Apps)]
public sealed class AppLogAccessTests
{
    private const string LogLine = "Cannot connect to the database";

    [Fact]
    public void Settings_of_an_earlier_release_close_logs_to_viewers() =>
        Assert.False(
            AppJson.Deserialize<AppDiscoverySettings>("""{"enabled":true,"intervalMinutes":3}""")!.LogsForViewers
        );

    [Fact]
    public async Task A_viewer_reads_no_log_line_until_an_administrator_allows_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = (await rig.Cluster.Server.SignInAsync("vera")).Access;
        await rig.EnableDiscoveryAsync();
        await rig.AddAppFaultAsync("app-exit", 100, "shop");
        await rig.RefreshAppsAsync(100);

        Assert.Equal((true, true), await SeesLogAsync(null));
        Assert.Equal((false, false), await SeesLogAsync(viewer));

        using var saved = await rig.Cluster.RequestAsync(
            HttpMethod.Put,
            "/api/apps/settings",
            new { enabled = true, logsForViewers = true }
        );
        await rig.EnableDiscoveryAsync();
        Assert.Equal((true, true), await SeesLogAsync(viewer));

        async Task<(bool InLog, bool InDiagnosis)> SeesLogAsync(string? bearer) =>
            (
                await HasLineAsync("get_app_logs", new { app = "shop" }, bearer),
                await HasLineAsync("diagnose", new { target = "guest/100", symptom = "service_down" }, bearer)
            );

        async Task<bool> HasLineAsync(string tool, object args, string? bearer) =>
            (await rig.WithClockAsync(rig.CallAsync(tool, args, bearer: bearer)))
                .Answer.ToString()
                .Contains(LogLine, StringComparison.Ordinal);
    }
}
