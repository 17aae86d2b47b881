using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>
/// Keeps an incident in step with the apps of its alert. An incident's messages replace those of its alert, so one
/// broken app would otherwise hide every later failure in the same guest.
/// </summary>
internal sealed class AppIncidentUpdater(AlertStore alerts, IncidentStore incidents, RemediationEngine remediation)
{
    public async Task UpdateAsync(string cluster, CancellationToken cancellationToken)
    {
        foreach (var incident in incidents.Open.Where(i => i.Cluster == cluster && AlertKinds.IsApp(i.Kind)))
        {
            if (alerts.FindActive(incident.Alerts[0]) is not { } alert || alert.Summary == incident.Summary)
            {
                continue;
            }

            var updated = await incidents.ChangeAsync(
                incident.Id,
                "incident.changed",
                alert.Summary,
                current => IsWaiting(current) ? Update(current, alert) : null,
                null,
                cancellationToken
            );
            if (updated is not null)
            {
                remediation.ClearState(incident.Id);
            }
        }
    }

    private static bool IsWaiting(Incident incident) =>
        incident.Approval is null
        && incident.State is IncidentState.Diagnosing or IncidentState.Proposed or IncidentState.Escalated;

    /// <summary>A further app starts the diagnosis again.</summary>
    private static Incident Update(Incident incident, Alert alert)
    {
        var updated = incident with { Summary = alert.Summary };
        var apps = alert.GetFacts<AppAlertFacts>()?.Apps ?? [];
        if (apps.All(app => incident.CauseKeys?.Contains(app.Name) is true))
        {
            return updated;
        }

        return updated with
        {
            State = IncidentState.Open,
            Blocked = null,
            BlockedParts = null,
            LikelyCause = null,
            NextStep = null,
            ModelCause = null,
        };
    }
}
