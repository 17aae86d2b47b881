using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Creates the message of an alert. Its events carry the whole alert.</summary>
internal sealed class AlertNotifier() : EventNotifier("alert")
{
    private const int MaxEvidence = 4;

    public override Notification? Create(EventRow row)
    {
        if (AlertStore.Projection.ReadChange(row) is not { } alert)
        {
            return null;
        }

        if (alert.Kind is AlertKinds.MassCrash)
        {
            return CreateForMassCrash(row, alert);
        }

        var isRaised = row.Event.Type is "alert.raised";
        if (isRaised && alert is { Cause: null, IsFurtherFault: true })
        {
            // Items that fail within minutes of each other update one message.
            return Create(row, alert) with { Urgent = true, IsGrowing = true, IsNews = true };
        }

        if (alert.Cause is null)
        {
            return Create(row, alert);
        }

        return isRaised && !alert.IsPartOfMassCrash
            ? null
            : Create(row, alert) with
            {
                IsDependent = true,
                IsGroupMember = alert.IsPartOfMassCrash,
                IsNews = isRaised,
                NeedsNoReminder = true,
            };
    }

    internal static string FormatAdvice(
        string kind,
        string? target,
        IReadOnlyList<Evidence> evidence,
        string? nextStep = null
    ) =>
        ProblemKind.GetAdvice(kind, target, evidence, nextStep) is { Length: > 0 } advice
            ? $"What to do: {advice}"
            : "";

    internal static string FormatCause(IReadOnlyList<Evidence> evidence) =>
        Evidence.FindCause(evidence) is { } cause ? $"Cause: {cause}" : "";

    internal static Severity ToSeverity(AlertSeverity severity) =>
        severity is AlertSeverity.Critical ? Severity.Critical : Severity.Warning;

    /// <summary>Leaves out what the summary already says, advice, and nearby events, which may be unrelated.</summary>
    internal static IEnumerable<string> FormatEvidence(IReadOnlyList<Evidence> evidence, string summary) =>
        evidence
            .Where(item => item.IsFact && item.Kind is not (EvidenceKind.Event or EvidenceKind.FreeSpaceAdvice))
            .Where(item => !IsOutcome(item) || !summary.Contains(item.Value, StringComparison.Ordinal))
            .Take(MaxEvidence)
            .Select(item => item.Describe());

    private static bool IsOutcome(Evidence item) => item.Kind is EvidenceKind.Failure or EvidenceKind.State;

    /// <summary>
    /// Further crashes need an operator again, but only update a message of the last minutes. The evidence names the
    /// guests that are still stopped, so the last message has none.
    /// </summary>
    private static Notification CreateForMassCrash(EventRow row, Alert alert) =>
        Create(row, alert.IsOpen ? alert : alert with { Evidence = [] }) with
        {
            Urgent =
                row.Event is { Type: "alert.changed", Actor: null }
                && row.At - alert.GetFacts<MassCrashFacts>()?.GrewAt < TimeSpan.FromMinutes(1),
            IsGrowing = true,
        };

    private static Notification Create(EventRow row, Alert alert) =>
        CreateBasic(row, alert.ProblemId, NotificationKind.Problem, DashboardLinks.Problem(alert.Id)) with
        {
            Severity = ToSeverity(alert.Severity),
            Part = alert.Id,
            HasDetailsPage = true,
            Rank = ProblemKind.Get(alert.Kind).Rank,
            Title = alert.Summary,
            Text = JoinParagraphs(
                [
                    row.Event.Summary == alert.Summary ? "" : row.Event.Summary,
                    row.Event.Type is "alert.cleared" ? "" : FormatCause(alert.Evidence),
                    row.Event.Type is "alert.cleared" ? "" : FormatAdvice(alert.Kind, row.Event.Target, alert.Evidence),
                ],
                FormatEvidence(alert.Evidence, alert.Summary)
            ),
            IsResolved = alert.ClearedAt is not null || row.Event.Type is "alert.cleared",
            IsClosed = alert.ClosedReason is not null,
            NeedsNoReminder = alert.AcknowledgedBy is not null || alert.IsNotChecked,
            SilencedUntil = alert.SilencedUntil,
        };
}
