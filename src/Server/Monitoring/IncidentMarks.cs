namespace Jarvis.Server.Monitoring;

/// <summary>What people say of an incident or an alert, on screen or through a tool. People are told of an incident in the place of its
/// alert, so what is said of that holds for both.</summary>
internal static class IncidentMarks
{
    /// <summary>Null when there is no such incident that is open.</summary>
    /// <exception cref="NoMemoryException">It could not be remembered.</exception>
    public static async Task<Incident?> AcknowledgeAsync(
        string id,
        string by,
        IncidentBook book,
        AlertBook alerts,
        CancellationToken cancellationToken
    )
    {
        if (book.Open.FirstOrDefault(i => i.Id == id) is not { } now)
        {
            return null;
        }

        if (now.AcknowledgedBy is not null)
        {
            return now;
        }

        var after = await book.ChangeAsync(
            id,
            "incident.changed",
            $"{by} looks after {now.Name}.",
            i => i with { AcknowledgedBy = by },
            by,
            cancellationToken
        );
        foreach (var alert in now.Alerts)
        {
            await alerts.ChangeAsync(alert, a => a with { AcknowledgedBy = by }, by, cancellationToken);
        }

        return after;
    }

    /// <summary>Null when there is no such incident that is open.</summary>
    /// <exception cref="NoMemoryException">It could not be remembered.</exception>
    public static Task<Incident?> SilenceAsync(
        string id,
        DateTimeOffset? until,
        string by,
        IncidentBook book,
        CancellationToken cancellationToken
    ) =>
        book.ChangeAsync(
            id,
            "incident.changed",
            until is { } end ? $"{by} silenced it until {end:yyyy-MM-dd HH:mm} UTC." : $"{by} ended its silence.",
            i => i with { SilencedUntil = until, Quiet = false },
            by,
            cancellationToken
        );

    /// <summary>Null when there is no such alert that is active.</summary>
    /// <exception cref="NoMemoryException">It could not be remembered.</exception>
    public static async Task<Alert?> AcknowledgeAlertAsync(
        string id,
        string by,
        IncidentBook book,
        AlertBook alerts,
        CancellationToken cancellationToken
    )
    {
        if (Find(id, alerts) is not { } now)
        {
            return null;
        }

        if (ToldFor(now, book) is { } incident)
        {
            await AcknowledgeAsync(incident.Id, by, book, alerts, cancellationToken);
        }

        return await alerts.ChangeAsync(
            id,
            a => a with { AcknowledgedBy = a.AcknowledgedBy ?? by },
            by,
            cancellationToken
        )
            ?? Find(id, alerts)
            ?? now;
    }

    /// <summary>Null when there is no such alert that is active.</summary>
    /// <exception cref="NoMemoryException">It could not be remembered.</exception>
    public static async Task<Alert?> SilenceAlertAsync(
        string id,
        DateTimeOffset? until,
        string by,
        IncidentBook book,
        AlertBook alerts,
        CancellationToken cancellationToken
    )
    {
        if (Find(id, alerts) is not { } now)
        {
            return null;
        }

        if (ToldFor(now, book) is { } incident)
        {
            await SilenceAsync(incident.Id, until, by, book, cancellationToken);
        }

        return await alerts.ChangeAsync(id, a => a with { SilencedUntil = until }, by, cancellationToken) ?? now;
    }

    private static Alert? Find(string id, AlertBook alerts) => alerts.Active.FirstOrDefault(a => a.Id == id);

    /// <summary>The open incident that is told of in the alert's place. One guest of a dead node does not speak for the node.</summary>
    private static Incident? ToldFor(Alert alert, IncidentBook book) =>
        book.Open.FirstOrDefault(i => i.Alerts[0] == alert.Id || alert.Cause is null && i.Alerts.Contains(alert.Id));
}
