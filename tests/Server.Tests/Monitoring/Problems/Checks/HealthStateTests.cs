using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class HealthStateTests
{
    [Fact]
    public async Task The_API_the_tool_and_the_chat_report_the_same_crash()
    {
        await using var rig = await RemediationRig.StartAsync(level: 2);
        await rig.FaultAsync("guest-crash", "102");
        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
        var bearer = (await rig.Cluster.Server.SignInAsync()).Access;

        var health = (await rig.SendAsync(HttpMethod.Get, "/api/monitor/health")).GetProperty("items")[0];
        var status = (await rig.Tools.ReadAsync("get_cluster_status", bearer: bearer))[0];
        var chat = await rig.Tools.WithClockAsync(
            rig.SendAsync(HttpMethod.Post, "/api/chat", new { message = "Is everything all right?" })
        );

        const string problem = "db (102) stopped unexpectedly.";
        Assert.All([health.GetProperty("state"), status.GetProperty("health")], state =>
        {
            Assert.Equal(incident.Severity.ToString(), state.GetProperty("level").GetString(), ignoreCase: true);
            Assert.Equal(problem, state.GetProperty("summary").GetString());
            Assert.Equal(1, state.GetProperty("pendingFixCount").GetInt32());
        });
        Assert.Equal(incident.Id, health.GetProperty("pendingFixes")[0].GetProperty("incidentId").GetString());
        Assert.Equal(problem, status.GetProperty("problems")[0].GetString());
        Assert.Contains(problem, chat.GetProperty("text").GetString(), StringComparison.Ordinal);
    }
}
