using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Storage;

namespace Jarvis.Server.Monitoring.Incidents;

/// <summary>
/// Acknowledges and silences incidents and alerts, for the dashboard and for tools. An incident's notifications replace
/// those of its alert, so an action on the alert applies to both.
/// </summary>
internal static class IncidentActions
{
    /// <summary>Returns null if no open incident has this ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public static async Task<Incident?> AcknowledgeAsync(
        string id,
        string user,
        IncidentStore incidents,
        AlertStore alerts,
        CancellationToken cancellationToken
    )
    {
        if (incidents.Open.FirstOrDefault(i => i.Id == id) is not { } current)
        {
            return null;
        }

        if (current.AcknowledgedBy is not null)
        {
            return current;
        }

        var updated = await incidents.ChangeAsync(
            id,
            "incident.changed",
            $"{user} acknowledged the incident for {current.Name}.",
            i => i with { AcknowledgedBy = user },
            user,
            cancellationToken
        );
        foreach (var alert in current.Alerts)
        {
            await alerts.ChangeAsync(alert, a => a with { AcknowledgedBy = user }, user, cancellationToken);
        }

        return updated;
    }

    /// <summary>Returns null if no open incident has this ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public static Task<Incident?> SilenceAsync(
        string id,
        DateTimeOffset? until,
        string user,
        IncidentStore incidents,
        CancellationToken cancellationToken
    ) =>
        incidents.ChangeAsync(
            id,
            "incident.changed",
            until is { } end
                ? $"{user} silenced the incident until {end:yyyy-MM-dd HH:mm} UTC."
                : $"{user} unsilenced the incident.",
            i => i with { SilencedUntil = until, Quiet = false },
            user,
            cancellationToken
        );

    /// <summary>Returns null if no active alert has this ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public static async Task<Alert?> AcknowledgeAlertAsync(
        string id,
        string user,
        IncidentStore incidents,
        AlertStore alerts,
        CancellationToken cancellationToken
    )
    {
        if (FindActiveAlert(id, alerts) is not { } current)
        {
            return null;
        }

        if (FindNotifyingIncident(current, incidents) is { } incident)
        {
            await AcknowledgeAsync(incident.Id, user, incidents, alerts, cancellationToken);
        }

        return await alerts.ChangeAsync(
            id,
            a => a with { AcknowledgedBy = a.AcknowledgedBy ?? user },
            user,
            cancellationToken
        )
            ?? FindActiveAlert(id, alerts)
            ?? current;
    }

    /// <summary>Returns null if no active alert has this ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public static async Task<Alert?> SilenceAlertAsync(
        string id,
        DateTimeOffset? until,
        string user,
        IncidentStore incidents,
        AlertStore alerts,
        CancellationToken cancellationToken
    )
    {
        if (FindActiveAlert(id, alerts) is not { } current)
        {
            return null;
        }

        if (FindNotifyingIncident(current, incidents) is { } incident)
        {
            await SilenceAsync(incident.Id, until, user, incidents, cancellationToken);
        }

        return await alerts.ChangeAsync(id, a => a with { SilencedUntil = until }, user, cancellationToken) ?? current;
    }

    private static Alert? FindActiveAlert(string id, AlertStore alerts) =>
        alerts.Active.FirstOrDefault(a => a.Id == id);

    /// <summary>
    /// Returns the open incident whose notifications replace the alert's. A dependent alert, such as that of one guest
    /// on an offline node, does not match the node's incident.
    /// </summary>
    private static Incident? FindNotifyingIncident(Alert alert, IncidentStore incidents) =>
        incidents.Open.FirstOrDefault(i =>
            i.Alerts[0] == alert.Id || alert.Cause is null && i.Alerts.Contains(alert.Id)
        );
}
