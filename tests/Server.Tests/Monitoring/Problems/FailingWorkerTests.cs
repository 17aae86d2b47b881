using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.All)]
public sealed class FailingWorkerTests
{
    [Fact]
    public async Task A_worker_that_throws_on_every_tick_is_reported_and_does_not_stop_alerts()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1, adjust: builder =>
            builder.Services.AddWorker<BrokenWorker>()
        );
        var worker = rig.Cluster.Server.Services.GetRequiredService<BrokenWorker>();
        await rig.WaitUntilAsync(() => worker.Ticks >= 3, "three failed ticks");

        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(
            () => rig.Alerts.Active.Any(alert => alert is { Kind: AlertKinds.GuestCrashed, Target: "guest/102" }),
            "the alert"
        );

        var health = rig
            .Cluster.Server.Services.GetRequiredService<HealthSource>()
            .GetHealth(rig.Cluster.Clusters.Find(rig.Lab)!);
        Assert.Contains(health.Problems, problem => problem.Title == "Errors in Jarvis's background work: broken job");
        var checks = (await rig.SendAsync(HttpMethod.Get, "/api/health")).GetProperty("checks").EnumerateArray();
        var workers = checks.Single(check => check.GetProperty("name").GetString() == "workers");
        Assert.Equal("degraded", workers.GetProperty("status").GetString());
        Assert.Single(rig.Cluster.Server.Log.All, line =>
            line.Contains("'broken job' failed", StringComparison.Ordinal)
        );
    }

    private sealed class BrokenWorker(WorkerSupervisor supervisor) : PeriodicWorker(supervisor, "broken job")
    {
        public int Ticks { get; private set; }

        protected override TimeSpan Period => TimeSpan.FromSeconds(1);

        protected override Task TickAsync(CancellationToken cancellationToken)
        {
            Ticks++;
            throw new InvalidOperationException("A defect.");
        }
    }
}
