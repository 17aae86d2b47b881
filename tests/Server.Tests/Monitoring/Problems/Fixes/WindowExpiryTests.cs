using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class WindowExpiryTests
{
    private const int StepSeconds = 30;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_window_without_an_end_is_ended_once_its_target_has_run_again_for_an_hour()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await rig.AddWebhookAsync(hook);
        // 102 is stopped and started, 103 keeps running, and 105 stays off.
        foreach (var target in (string[])["guest/102", "guest/103", "guest/105", "node/pve3"])
        {
            var window = new { cluster = rig.Lab, target };
            await rig.SendAsync(HttpMethod.Post, "/api/monitor/windows", window, HttpStatusCode.Created);
        }

        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/stop");
        await rig.AdvanceAsync(Minute * 2, 3);
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/start");
        await rig.AdvanceAsync(Minute * 55, StepSeconds);
        Assert.Empty(await ListEndedAsync(rig));

        await rig.RestartAsync();
        await rig.AdvanceAsync(Minute * 15, StepSeconds);

        Assert.Equal(["guest/102"], await ListEndedAsync(rig));
        await rig.WaitUntilAsync(
            () =>
                hook.Requests.Any(request =>
                    $"{request.Body!["title"]}".StartsWith(
                        "Ended the maintenance window for db (102).",
                        StringComparison.Ordinal
                    )
                ),
            "the notification"
        );
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Any(a => a.Kind is AlertKinds.GuestCrashed), "the alert");
    }

    private static async Task<List<string>> ListEndedAsync(RemediationRig rig)
    {
        var rules = rig.Cluster.Server.Services.GetRequiredService<RemediationRuleStore>();
        var windows = await rules.GetWindowsAsync(RemediationRig.Cancellation);
        return [.. windows.Where(window => window.Until is not null).Select(window => window.Target)];
    }
}
