using System.Net;
using System.Text.Json;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Assistant.Investigation;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class IncidentInvestigationTests
{
    [Fact]
    public async Task A_new_incident_is_diagnosed_without_a_model_and_the_result_survives_a_restart()
    {
        await using var rig = await RemediationRig.StartAsync(
            level: 1,
            settings: [("Investigation:Automatic", "true")]
        );
        await rig.FaultAsync("guest-crash", "102");

        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.LikelyCause is not null, step: 0.2);
        await WaitForResultAsync(rig, incident.Id);
        await rig.RestartAsync();

        var result = await WaitForResultAsync(rig, incident.Id);
        Assert.Equal(incident.LikelyCause, result.GetProperty("diagnosis").GetProperty("summary").GetString());
        Assert.Equal(JsonValueKind.Null, result.GetProperty("report").ValueKind);
        Assert.Contains("investigated", await rig.GetEventTypesAsync(incident.Id));
    }

    [Fact]
    public async Task An_operator_starts_an_investigation_that_includes_an_earlier_incident_and_its_fix()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.FaultAsync("guest-crash", "102");
        var earlier = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/autonomy", new { level = 1 });
        await rig.FaultAsync("guest-crash", "103");
        var incident = await rig.WaitForIncidentAsync("guest/103", i => i.Blocked is not null);
        var path = $"/api/incidents/{incident.Id}/investigation";
        Assert.Equal(
            JsonValueKind.Null,
            (await rig.SendAsync(HttpMethod.Get, path)).GetProperty("investigation").ValueKind
        );

        await rig.SendAsync(HttpMethod.Post, path, expected: HttpStatusCode.Accepted);

        var result = await WaitForResultAsync(rig, incident.Id);
        Assert.Equal("admin", result.GetProperty("startedBy").GetString());
        var listed = Assert.Single(result.GetProperty("earlierIncidents").EnumerateArray());
        Assert.Equal(earlier.Id, listed.GetProperty("id").GetString());
        Assert.Equal("Fixed by “Restart crashed VM”", listed.GetProperty("fixes")[0].GetString());
        await rig.SendAsync(HttpMethod.Post, "/api/incidents/none/investigation", expected: HttpStatusCode.NotFound);
    }

    private static async Task<JsonElement> WaitForResultAsync(RemediationRig rig, string incidentId)
    {
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (true)
        {
            var response = await rig.SendAsync(HttpMethod.Get, $"/api/incidents/{incidentId}/investigation");
            var result = response.GetProperty("investigation");
            var state = result.GetProperty("state").GetString();
            if (state != "running" || timeout.IsCancellationRequested)
            {
                Assert.Equal("completed", state);
                return result;
            }

            await rig.Tools.TickAsync();
        }
    }
}
