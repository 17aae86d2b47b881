using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Problems;
using Jarvis.Server.Notifications;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Monitoring.Incidents;

/// <summary>Incident events carry the whole incident, of which only the needed fields are parsed.</summary>
internal sealed class IncidentNotifier() : EventNotifier("incident")
{
    public override Notification? Create(EventRow row)
    {
        if (row.Event.Data?.Deserialize(MonitoringJson.Default.IncidentEventData) is not { } incident)
        {
            return null;
        }

        var notification = Create(row, incident);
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

    private static Notification Create(EventRow row, IncidentEventData incident) =>
        CreateBasic(
            row,
            incident.ProblemId ?? incident.PrimaryAlertId,
            NotificationKind.Problem,
            DashboardLinks.Incident(incident.Id)
        ) with
        {
            Severity = AlertNotifier.ParseSeverity(incident.Severity),
            Part = incident.PrimaryAlertId,
            HasDetailsPage = true,
            Rank = ProblemKind.Get(incident.Kind ?? "").Rank,
            Title = incident.Summary,
            Incident = true,
            Text = JoinParagraphs(
                [
                    // The summary of the proposing event already states the proposal. Later events replace that text.
                    row.Event.Type
                        is "incident.proposed"
                        ? ""
                        : DescribeProposal(incident),
                    RemoveAdvice(DescribeStep(row.Event, incident), incident),
                    incident.LikelyCause is { } cause
                        ? $"Likely cause: {cause}"
                        : AlertNotifier.FormatCause(incident.Evidence),
                    incident.ModelCause is { } hypothesis ? $"Possible cause (suggested by a model): {hypothesis}" : "",
                    incident.NeedsOperator
                        ? AlertNotifier.FormatAdvice(
                            incident.Kind,
                            row.Event.Target,
                            incident.Evidence,
                            incident.FreeSpaceAdvice ?? incident.NextStep
                        )
                        : "",
                ],
                AlertNotifier.FormatEvidence(incident.Evidence, incident.Summary)
            ),
            IsResolved = row.Event.Type is "incident.resolved",
            Urgent = row.Event.Type is "incident.proposed" or "incident.escalated",
            IsNews = IsNews(row.Event, incident),
            IsAfterFix = incident.Attempts?.Count > 0,
            IsBeingFixed = incident.State?.ToLowerInvariant() is "acting" or "verifying",
            AwaitsApproval = incident.IsProposed,
            NeedsNoReminder = incident.AcknowledgedBy is not null,
            SilencedUntil = incident.SilencedUntil,
        };

    /// <summary>Whether the step is worth replacing a push: it brings a fix, a cause or advice for this case.</summary>
    private static bool IsNews(NewEvent step, IncidentEventData incident) =>
        step.Type is "incident.proposed" or "incident.escalated" or "incident.investigated"
        || (step.Type is "incident.diagnosed" && incident.FreeSpaceAdvice is { Length: > 0 });

    private static string DescribeStep(NewEvent step, IncidentEventData incident)
    {
        // The cause has its own line, and the updated message must still say why no fix is running.
        if (step.Type is "incident.investigated")
        {
            return incident.IsProposed ? "" : incident.Blocked ?? "";
        }

        return step.Summary == incident.Summary || step.Type is "incident.diagnosed" ? "" : step.Summary;
    }

    /// <summary>The reason why no fix frees space ends with the advice, perhaps truncated, which has its own line.</summary>
    private static string RemoveAdvice(string step, IncidentEventData incident)
    {
        var start = incident.FreeSpaceAdvice is { Length: > 0 } advice
            ? step.IndexOf(advice.Split(". ")[0], StringComparison.Ordinal)
            : -1;
        return start < 0 || !incident.NeedsOperator ? step : step[..start].TrimEnd();
    }

    private static string DescribeProposal(IncidentEventData incident) =>
        incident is { IsProposed: true, Proposal: { } proposal }
            ? $"Proposed fix, awaiting approval: {proposal.Description.TrimEnd('.')}. {incident.Blocked}".TrimEnd()
            : "";
}

/// <summary>The fields of an incident event that notifications use.</summary>
internal sealed record IncidentEventData
{
    public required string Id { get; init; }
    public string? ProblemId { get; init; }

    public string? Kind { get; init; }

    public string? State { get; init; }

    public IReadOnlyList<JsonElement>? Attempts { get; init; }
    public required string Severity { get; init; }
    public required string Summary { get; init; }
    public IReadOnlyList<string>? Alerts { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }
    public IReadOnlyList<Evidence>? Evidence { get; init; }
    public string? RemainingWarning { get; init; }

    public string? LikelyCause { get; init; }

    public string? NextStep { get; init; }

    public string? ModelCause { get; init; }
    public ProposalEventData? Proposal { get; init; }

    /// <summary>While a fix is proposed, the reason why it needs approval.</summary>
    public string? Blocked { get; init; }

    [JsonIgnore]
    public string PrimaryAlertId => Alerts is [var first, ..] ? first : Id;

    [JsonIgnore]
    public string? FreeSpaceAdvice =>
        Evidence?.FirstOrDefault(item => item.Kind is EvidenceKind.FreeSpaceAdvice)?.Value;

    /// <summary>No fix is proposed or running.</summary>
    [JsonIgnore]
    public bool NeedsOperator => State?.ToLowerInvariant() is "open" or "diagnosing" or "escalated";

    [JsonIgnore]
    public bool IsProposed => string.Equals(State, "proposed", StringComparison.OrdinalIgnoreCase);
}

internal sealed record ProposalEventData(string Description);
