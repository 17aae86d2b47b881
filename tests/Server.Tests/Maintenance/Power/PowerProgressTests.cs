using System.Net;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>What the dashboard shows during a power cut.</summary>
public sealed class PowerProgressTests
{
    [Fact]
    public async Task The_advice_follows_the_plan_and_the_shutdown_reports_its_stage()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.SetUpPlanAsync(isArmed: false);
        await rig.CutPowerAsync(charge: 90);
        await rig.AdvanceUntilAsync(() => HasAdviceAsync("Shut down the nodes before the battery is empty."));

        await rig.SendAsync(HttpMethod.Patch, "/api/power/plan", new { mode = "armed" }, HttpStatusCode.NoContent);
        await rig.AdvanceUntilAsync(() => HasAdviceAsync("The power plan is armed"));

        await rig.CutPowerAsync(charge: 30);
        await rig.AdvanceUntilAsync(async () =>
            await rig.FindSequenceAsync() is { Step: PowerSequenceStep.StopGuests, GuestStage: 1, IsEarlyStop: false }
        );
        Assert.Null((await rig.WaitForStateAsync(PowerSequenceState.Off)).GuestStage);
        var overview = await rig.SendAsync(HttpMethod.Get, "/api/power", null, HttpStatusCode.OK);
        Assert.Equal(
            "On battery. The start waits for stable power.",
            overview.GetProperty("plan").GetProperty("status").GetString()
        );

        async Task<bool> HasAdviceAsync(string text)
        {
            var problems = await rig.SendAsync(HttpMethod.Get, "/api/problems", null, HttpStatusCode.OK);
            return problems
                .GetProperty("items")
                .EnumerateArray()
                .Select(problem => problem.GetProperty("fix").GetProperty("advice").GetString()!)
                .Any(advice => advice.Contains(text, StringComparison.Ordinal));
        }
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_incident_keeps_the_plan_advice_and_a_NUT_server_may_stop_with_the_nodes()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        var alerts = rig.Services.GetRequiredService<AlertStore>();
        await rig.SetUpPlanAsync();
        await rig.CutPowerAsync(charge: 5);
        await rig.WaitForStateAsync(PowerSequenceState.Off);
        var incident = Assert.Single(rig.Services.GetRequiredService<IncidentStore>().Open, open =>
            open.Kind is UpsAlertKinds.LowBattery
        );
        Assert.Contains(
            "The power plan is armed",
            AlertNotifier.FormatAdvice(
                incident.Kind,
                incident.Target,
                incident.GetAllEvidence(alerts.FindActive(incident.Alerts[0]))
            ),
            StringComparison.Ordinal
        );

        await rig.LoseContactAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.DoesNotContain(alerts.Active, alert => alert.Kind is UpsAlertKinds.NoContact);

        await rig.AdvanceAsync(TimeSpan.FromMinutes(4));
        Assert.Contains(alerts.Active, alert => alert.Kind is UpsAlertKinds.NoContact);
    }
}
