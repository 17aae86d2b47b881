using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Jarvis.Simulator.Pbs;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Monitoring | WorkerGroups.Backups)]
public sealed class PbsStorageAlertTests
{
    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("asleep", true, false)]
    [InlineData("asleep", false, true)]
    [InlineData("unplugged", false, false)]
    public async Task A_storage_that_is_down_on_purpose_raises_no_alert(string cause, bool mayBeOffline, bool isAlerted)
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], [("Auth:AccessMinutes", "60")]) };
        var time = rig.Cluster.Server.Time;
        var host = await SimulatorHost.StartAsync(
            new() { Scenario = "homelab", Listen = new(IPAddress.Loopback, 0) },
            time,
            ToolRig.Cancellation
        );
        rig.Cluster.Simulators.Add(host);
        await using var pbs = await PbsHost.StartAsync(new(), time, ToolRig.Cancellation);
        pbs.Attach(host);
        await rig.Cluster.AddAsync("home", host);
        var request = new
        {
            name = "vault",
            address = pbs.Address.Authority,
            fingerprint = pbs.Fingerprint,
            token = pbs.Token,
            mayBeOffline,
        };
        using var added = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/pbs", request);
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);

        pbs.SetMounted("main", cause is not "unplugged");
        pbs.Asleep = cause is "asleep";
        // The alert of the other storage shows that the monitor has looked long enough.
        await rig.FaultAsync("storage-offline", "nas");
        var alerts = rig.Cluster.Server.Services.GetRequiredService<AlertStore>();
        while (!IsOffline("storage/nas"))
        {
            await rig.TickAsync();
            time.Advance(TimeSpan.FromSeconds(5));
        }

        await time.WaitUntilIdleAsync();
        Assert.Equal(isAlerted, IsOffline("storage/pbs"));
        var problems = (await rig.Cluster.RequestAsync("/api/monitor/health")).ToString();
        Assert.Equal(isAlerted, problems.Contains("storage/pbs", StringComparison.Ordinal));

        bool IsOffline(string target) =>
            alerts.Active.Any(a => a.Kind is AlertKinds.StorageOffline && a.Target == target);
    }
}
