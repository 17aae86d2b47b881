using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Creates the message of an incident and its primary alert, which replaces that of the alert alone.</summary>
internal sealed class IncidentNotifier(AlertStore alerts, IncidentStore incidents) : IRecordNotifier
{
    public async Task<Notification?> CreateAsync(EventRow row, CancellationToken cancellationToken)
    {
        if (IncidentStore.Projection.ReadChange(row) is { } changed)
        {
            await alerts.Entries.TryCatchUpAsync(cancellationToken);
            return Create(row, changed, await alerts.FindAsync(changed.Alerts[0], cancellationToken));
        }

        // A user sets an acknowledgement or silence, and a further cause ends it.
        if (
            AlertStore.Projection.ReadChange(row) is not { } alert
            || row.Event.Type is not "alert.changed"
            || (row.Event.Actor is null && alert.CauseKeys is null)
        )
        {
            return null;
        }

        await incidents.Entries.TryCatchUpAsync(cancellationToken);
        await incidents.Entries.WaitForWritesAsync(cancellationToken);
        return incidents.Open.FirstOrDefault(open => open.Alerts[0] == alert.Id) is { } incident
            ? Create(row, incident, alert)
            : null;
    }

    /// <param name="row">An event of the incident or of its alert.</param>
    /// <param name="incident">The incident after the event.</param>
    /// <param name="alert">The primary alert, or null if it has expired.</param>
    internal static Notification Create(EventRow row, Incident incident, Alert? alert)
    {
        // An event is published before the store has its change.
        if (alert is not null && row.Event.Type is "alert.changed")
        {
            incident = IncidentSubjects.Apply(incident, alert);
        }

        var evidence = incident.GetAllEvidence(alert);
        // The message of a mass crash covers its guests, unless the fix of one has failed.
        var isCovered =
            alert is { IsPartOfMassCrash: true }
            && incident is not { State: IncidentState.Escalated, Attempts.Count: > 0 };
        var notification = EventNotifier.CreateBasic(
            row,
            incident.ProblemId,
            NotificationKind.Problem,
            DashboardLinks.Problem(incident.Id)
        ) with
        {
            Severity = AlertNotifier.ToSeverity(incident.Severity),
            Part = incident.Alerts[0],
            HasDetailsPage = true,
            Rank = ProblemKind.Get(incident.Kind).Rank,
            Title = incident.Summary,
            Incident = true,
            Text = Describe(row.Event, incident, evidence),
            IsResolved = row.Event.Type is "incident.resolved",
            IsClosed = incident.IsClosed,
            Urgent = row.Event.Type is "incident.proposed" or "incident.escalated",
            IsNews = IsNews(row.Event, evidence),
            IsAfterFix = incident.Attempts.Count > 0,
            IsBeingFixed = incident.State is IncidentState.Acting or IncidentState.Verifying,
            AwaitsApproval = incident.State is IncidentState.Proposed,
            IsDependent = isCovered,
            NeedsNoReminder = isCovered || alert?.AcknowledgedBy is not null,
            SilencedUntil = alert is null ? null : incident.GetSilenceEnd(alert),
        };
        return incident.RemainingWarning is { } warning
            ? notification with
            {
                Title = warning,
                Text = row.Event.Summary,
                Severity = Severity.Warning,
                IsResolved = false,
                IsHandedBack = true,
            }
            : notification;
    }

    private static string Describe(NewEvent step, Incident incident, IReadOnlyList<Evidence> evidence)
    {
        var needsOperator = incident.State is IncidentState.Open or IncidentState.Diagnosing or IncidentState.Escalated;
        var freeSpaceAdvice = needsOperator ? Evidence.Find(evidence, EvidenceKind.FreeSpaceAdvice) : null;
        return EventNotifier.JoinParagraphs(
            [
                // The summary of the proposing event already states the proposal. Later events replace that text.
                step.Type
                    is "incident.proposed"
                    ? ""
                    : DescribeProposal(incident),
                DescribeStep(step, incident, hasAdviceLine: freeSpaceAdvice is { Length: > 0 }),
                incident.LikelyCause is { } cause ? $"Likely cause: {cause}" : AlertNotifier.FormatCause(evidence),
                incident.ModelCause is { } hypothesis ? $"Possible cause (suggested by a model): {hypothesis}" : "",
                needsOperator
                    ? AlertNotifier.FormatAdvice(
                        incident.Kind,
                        step.Target,
                        evidence,
                        freeSpaceAdvice ?? incident.NextStep
                    )
                    : "",
            ],
            AlertNotifier.FormatEvidence(evidence, incident.Summary)
        );
    }

    /// <summary>Whether the step is worth replacing a push: it brings a fix, a cause or advice for this case.</summary>
    private static bool IsNews(NewEvent step, IReadOnlyList<Evidence> evidence) =>
        step.Type is "incident.proposed" or "incident.escalated" or "incident.investigated"
        || (
            step.Type is "incident.diagnosed"
            && Evidence.Find(evidence, EvidenceKind.FreeSpaceAdvice) is { Length: > 0 }
        );

    private static string DescribeStep(NewEvent step, Incident incident, bool hasAdviceLine)
    {
        var reason = incident.DescribeBlocked(_ => hasAdviceLine) ?? "";

        // The cause and the evidence have their own lines, and the updated message must still say why no fix is running.
        if (step is { Type: "incident.investigated" or "incident.refreshed" } or { Type: "alert.changed", Actor: null })
        {
            return incident.State is IncidentState.Proposed ? "" : reason;
        }

        if (step.Type is "incident.blocked" && incident.BlockedParts is not null)
        {
            return IncidentSummaries.About(incident.Name, reason);
        }

        return step.Summary == incident.Summary || step.Type is "incident.diagnosed" ? "" : step.Summary;
    }

    private static string DescribeProposal(Incident incident) =>
        incident is { State: IncidentState.Proposed, Proposal: { } proposal }
            ? $"Proposed fix, awaiting approval: {proposal.Description.TrimEnd('.')}. {incident.Blocked}".TrimEnd()
            : "";
}
