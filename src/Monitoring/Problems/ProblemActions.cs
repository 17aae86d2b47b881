using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Acknowledges and silences problems, for routes and tools. A problem has one message, so an action on one of its
/// alerts or incidents applies to all its alerts.
/// </summary>
internal sealed class ProblemActions(ProblemService problems, AlertStore alerts)
{
    [Limit("Characters in the reason for an acknowledgement or a silence")]
    public const int MaxReasonLength = 300;

    /// <summary>Each change is an event, and dependent alerts send no reminders anyway.</summary>
    private const int MaxDependents = 100;

    /// <summary>Keeps an earlier acknowledgement unless a reason is given. Returns false if no open problem has the ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public async Task<bool> AcknowledgeAsync(
        string id,
        string user,
        string? reason,
        CancellationToken cancellationToken
    )
    {
        if (FindRecords(id) is not { } records)
        {
            return false;
        }

        reason = Normalize(reason);
        var summary = Describe($"{user} acknowledged the problem", reason);
        var alertIds = records.OwnAlertIds.Union(records.Dependents.Take(MaxDependents).Select(a => a.Id));
        await ChangeAsync(alertIds, summary, Acknowledge, user, cancellationToken);
        return true;

        Alert Acknowledge(Alert alert) =>
            alert.AcknowledgedBy is null || reason is not null
                ? alert with
                {
                    AcknowledgedBy = user,
                    AcknowledgeReason = reason,
                }
                : alert;
    }

    /// <summary>A null <paramref name="until"/> ends the silence. Returns false if no open problem has the ID.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored.</exception>
    public async Task<bool> SilenceAsync(
        string id,
        DateTimeOffset? until,
        string user,
        string? reason,
        CancellationToken cancellationToken
    )
    {
        if (FindRecords(id) is not { } records)
        {
            return false;
        }

        var silencedBy = until is null ? null : user;
        reason = until is null ? null : Normalize(reason);
        var summary = until is { } end
            ? Describe($"{user} silenced the problem until {Timestamps.Format(end)}", reason)
            : $"{user} ended the silence.";
        await ChangeAsync(
            records.OwnAlertIds,
            summary,
            a => a with { SilencedUntil = until, SilencedBy = silencedBy, SilenceReason = reason },
            user,
            cancellationToken
        );
        return true;
    }

    /// <summary>The first event changes the problem. The others update their alerts' parts of its message.</summary>
    private async Task ChangeAsync(
        IEnumerable<string> alertIds,
        string summary,
        Func<Alert, Alert> change,
        string user,
        CancellationToken cancellationToken
    )
    {
        List<string> affected = [];
        foreach (var id in alertIds)
        {
            if (await alerts.FindAsync(id, cancellationToken) is { } alert && change(alert) != alert)
            {
                affected.Add(id);
            }
        }

        foreach (var id in affected)
        {
            await alerts.ChangeForUserAsync(id, summary, change, user, cancellationToken);
        }
    }

    private static string? Normalize(string? reason) =>
        string.IsNullOrWhiteSpace(reason) ? null : SecretRedactor.Default.Redact(reason.ReplaceLineEndings(" ").Trim());

    private static string Describe(string action, string? reason) =>
        reason is null ? $"{action}." : $"{action}: {reason}";

    /// <summary>A dependent alert, such as that of one guest on an offline node, does not stand for the node's problem.</summary>
    private ProblemParts? FindRecords(string id)
    {
        var problem = problems.FindOpen(id);
        if (problem?.Dependents.Find(alert => alert.Id == id && id != problem.Id) is not { } dependent)
        {
            return problem;
        }

        var single = new ProblemParts(id);
        single.Alerts.Add(dependent);
        return single;
    }
}
