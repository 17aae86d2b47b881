using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>The clock stands still while these checks run, so they finish only if they wait for no pause and no budget.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class CheckBurstTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Existing_problems_are_alerted_by_the_first_checks_after_a_start()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var states = rig.Server.Services.GetRequiredService<MonitorStateRegistry>();
        var alerts = rig.Server.Services.GetRequiredService<AlertStore>();
        await rig.Simulators[0].AddFaultAsync("service-fail", "pve3", null, Cancellation);
        await rig.Simulators[0].AddFaultAsync("cert-expiring", "pve3", null, Cancellation);
        await AssertWhenIdleAsync(rig, () => states.GetLastEvaluatedAt(rig.Clusters.Only!) is not null);

        rig.Server.Time.Advance(TimeSpan.FromSeconds(15));
        await AssertWhenIdleAsync(rig, () => alerts.Active.Any(alert => alert.Kind == AlertKinds.Certificate));

        Assert.Equal(
            [(AlertKinds.Certificate, "node/pve3"), (AlertKinds.ServiceFailed, "node/pve3")],
            alerts.Active.Select(alert => (alert.Kind, alert.Target)).Order()
        );
    }

    [Fact]
    public async Task A_requested_health_check_runs_at_once_and_leaves_the_budget_to_polling()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var scanWorker = rig.Server.Services.GetRequiredService<HealthScanWorker>();
        var connection = rig.Server.Services.GetRequiredService<ClusterClients>().Find(rig.Clusters.Only!)!;
        var started = rig.Server.Time.GetUtcNow();

        using var response = await rig.RequestAsync(HttpMethod.Post, "/api/findings/round");
        await AssertWhenIdleAsync(rig, () => scanWorker.LastCompletedAt is not null);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal(started, scanWorker.LastCompletedAt);
        Assert.True(connection.Budget.GetSpareBackgroundCalls() > 0);
    }

    [Fact]
    public async Task Recommendations_are_listed_after_a_restart_before_the_next_health_check()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        Assert.True(
            await rig.Server.Services.GetRequiredService<HealthScanWorker>().ScanAsync(requested: true, Cancellation)
        );
        var before = (await rig.RequestAsync("/api/findings")).GetProperty("items");

        await rig.RestartAsync();

        Assert.NotEqual(0, before.GetArrayLength());
        Assert.Equal(before.GetRawText(), (await rig.RequestAsync("/api/findings")).GetProperty("items").GetRawText());
    }

    private static async Task AssertWhenIdleAsync(ClusterRig rig, Func<bool> condition)
    {
        await rig.Server.Time.WaitUntilIdleAsync();
        Assert.True(condition());
    }
}
