using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class NotCheckedTests
{
    [Fact]
    public async Task A_problem_stays_open_while_its_guest_is_off_and_ends_with_a_new_measurement()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1, settings: [("Auth:AccessMinutes", "60")]);
        rig.Tools.MakeNas(103);
        var fault = await rig.FaultAsync("guest-load", "103", ("root", "97"));
        await rig.WaitUntilAsync(() => FindAlert() is not null, "the alert", 3);
        var id = FindAlert()!.Id;
        var dependents = await rig.Tools.WithClockAsync(rig.Cluster.RequestAsync($"/api/problems/{id}/dependents"));
        Assert.Equal(
            ["nfs", "web (100)", "files (106)"],
            dependents.GetProperty("neededBy").EnumerateArray().Select(item => item.GetProperty("name").GetString())
        );

        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/lxc/103/status/stop");
        await rig.WaitUntilAsync(() => FindAlert()!.IsNotChecked, "the mark", 3);
        await rig.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2), 3);
        Assert.Equal("cache (103) is not running.", (await GetProblemAsync()).GetProperty("notChecked").GetString());

        await rig.RemoveFaultAsync(fault);
        await rig.Tools.PostToProxmoxAsync("/nodes/pve2/lxc/103/status/start");
        await rig.WaitUntilAsync(() => FindAlert() is null, "the end of the alert", 3);
        Assert.Equal(GuestStatus.Running, rig.Snapshot.Guest(103)!.Status);

        Alert? FindAlert() => rig.Alerts.Active.SingleOrDefault(alert => alert.Kind is AlertKinds.Disk);

        async Task<JsonElement> GetProblemAsync() =>
            (await rig.Cluster.RequestAsync($"/api/problems/{id}")).GetProperty("problem");
    }
}
