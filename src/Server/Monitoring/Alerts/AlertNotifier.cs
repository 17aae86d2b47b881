using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Problems;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>Alert events carry the whole alert, of which only the needed fields are parsed.</summary>
internal sealed class AlertNotifier() : EventNotifier("alert")
{
    private const int MaxEvidence = 4;

    public override Notification? Create(EventRow row)
    {
        if (row.Event.Data?.Deserialize(MonitoringJson.Default.AlertEventData) is not { } alert)
        {
            return null;
        }

        if (alert.Cause is null)
        {
            return Create(row, alert);
        }

        return row.Event.Type is "alert.raised"
            ? null
            : Create(row, alert) with
            {
                IsDependent = true,
                NeedsNoReminder = true,
            };
    }

    internal static string FormatAdvice(
        string? kind,
        string? target,
        IReadOnlyList<Evidence>? evidence,
        string? nextStep = null
    ) =>
        ProblemKind.GetAdvice(kind ?? "", target, evidence ?? [], nextStep) is { Length: > 0 } advice
            ? $"What to do: {advice}"
            : "";

    internal static string FormatCause(IReadOnlyList<Evidence>? evidence) =>
        Evidence.FindCause(evidence ?? []) is { } cause ? $"Cause: {cause}" : "";

    internal static Severity ParseSeverity(string severity) =>
        severity.Equals("critical", StringComparison.OrdinalIgnoreCase) ? Severity.Critical : Severity.Warning;

    /// <summary>Leaves out what the summary already says, advice, and nearby events, which may be unrelated.</summary>
    internal static IEnumerable<string> FormatEvidence(IReadOnlyList<Evidence>? evidence, string summary) =>
        (evidence ?? [])
            .Where(item => item.IsFact && item.Kind is not (EvidenceKind.Event or EvidenceKind.FreeSpaceAdvice))
            .Where(item => !IsOutcome(item) || !summary.Contains(item.Value, StringComparison.Ordinal))
            .Take(MaxEvidence)
            .Select(item => item.Describe());

    private static bool IsOutcome(Evidence item) => item.Kind is EvidenceKind.Failure or EvidenceKind.State;

    private static Notification Create(EventRow row, AlertEventData alert) =>
        CreateBasic(row, alert.ProblemId ?? alert.Id, NotificationKind.Problem, DashboardLinks.Alert(alert.Id)) with
        {
            Severity = ParseSeverity(alert.Severity),
            Part = alert.Id,
            HasDetailsPage = true,
            Rank = ProblemKind.Get(alert.Kind ?? "").Rank,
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
            NeedsNoReminder = alert.AcknowledgedBy is not null || alert.IsNotChecked,
            SilencedUntil = alert.SilencedUntil,
        };
}

/// <summary>The fields of an alert event that notifications use.</summary>
internal sealed record AlertEventData
{
    public required string Id { get; init; }
    public string? ProblemId { get; init; }

    public string? Kind { get; init; }

    public required string Severity { get; init; }
    public required string Summary { get; init; }

    /// <summary>The evidence for the alert.</summary>
    public IReadOnlyList<Evidence>? Evidence { get; init; }
    public DateTimeOffset? ClearedAt { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }
    public string? Cause { get; init; }
    public bool IsNotChecked { get; init; }
}
