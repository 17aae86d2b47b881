using System.Net;
using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Cluster;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>The clock stands still while these checks run, so they finish only if they wait for no pause and no budget.</summary>
public sealed class CheckBurstTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Existing_problems_are_alerted_by_the_first_checks_after_a_start()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var monitor = rig.Server.Services.GetRequiredService<Server.Monitoring.Monitor>();
        var alerts = rig.Server.Services.GetRequiredService<AlertBook>();
        await rig.Simulators[0].AddFaultAsync("service-fail", "pve3", null, Stop);
        await rig.Simulators[0].AddFaultAsync("cert-expiring", "pve3", null, Stop);
        await WaitAsync(() => monitor.LookedAt(rig.Clusters.Only!) is not null);

        rig.Server.Time.Advance(TimeSpan.FromSeconds(15));
        await WaitAsync(() => alerts.Active.Any(alert => alert.Kind == Kinds.Certificate));

        Assert.Equal(
            [(Kinds.Certificate, "node/pve3"), (Kinds.ServiceFailed, "node/pve3")],
            alerts.Active.Select(alert => (alert.Kind, alert.Target)).Order()
        );
    }

    [Fact]
    public async Task A_requested_health_check_runs_at_once_and_leaves_the_budget_to_polling()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        var rounds = rig.Server.Services.GetRequiredService<Rounds>();
        var connection = rig.Server.Services.GetRequiredService<ClusterClients>().Of(rig.Clusters.Only!)!;
        var started = rig.Server.Time.GetUtcNow();

        using var response = await rig.AskAsync(HttpMethod.Post, "/api/findings/round");
        await WaitAsync(() => rounds.LastAt is not null);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal(started, rounds.LastAt);
        Assert.True(connection.Budget.SpareInBackground(nodes: 3) > 0);
    }

    [Fact]
    public async Task Findings_are_listed_after_a_restart_before_the_next_health_check()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        Assert.True(await rig.Server.Services.GetRequiredService<Rounds>().GoAsync(requested: true, Stop));
        var before = (await rig.AskAsync("/api/findings")).GetProperty("items");

        await rig.RestartAsync();

        Assert.NotEqual(0, before.GetArrayLength());
        Assert.Equal(before.GetRawText(), (await rig.AskAsync("/api/findings")).GetProperty("items").GetRawText());
    }

    private static async Task WaitAsync(Func<bool> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        timeout.CancelAfter(TestTimeout.Hang);
        while (!condition())
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, timeout.Token);
        }
    }
}
