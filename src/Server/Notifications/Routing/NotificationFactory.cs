using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Http;

namespace Jarvis.Server.Notifications.Routing;

/// <summary>
/// Creates notifications from events. Alert and incident events carry the whole record, of which only the needed fields
/// are parsed.
/// </summary>
internal static class NotificationFactory
{
    private const int MaxFacts = 4;

    /// <summary>Returns null if the event needs no notification.</summary>
    public static Notification? FromEvent(EventRow row) =>
        row.Event.Type.Split('.')[0] switch
        {
            "alert" => row.Event.Data is { } data
            && data.Deserialize(NotificationsJson.Default.AlertEventData) is { Cause: null } alert
                ? Create(row, alert)
                : null,
            "incident" => row.Event.Data is { } data
            && data.Deserialize(NotificationsJson.Default.IncidentEventData) is { } incident
                ? Create(row, incident)
                : null,
            "approval" when row.Event.Correlation is { } id => CreateApproval(row, id),
            "digest" => CreateBasic(row, $"event {row.Id}", NotificationKind.Digest, DashboardLinks.Overview) with
            {
                Text = GetString(row.Event.Data, "text"),
                Simulated = row.Event.Data?.Deserialize(NotificationsJson.Default.DigestView)?.Simulated is true,
            },
            "reminder" => CreateBasic(row, $"event {row.Id}", NotificationKind.Message, DashboardLinks.Overview),
            "schedule" when row.Event.Severity >= Severity.Warning => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                DashboardLinks.ScheduleRuns(row.Event.Cluster)
            ),
            "camera" when row.Event.Type is "camera.offline" or "camera.online" => CreateBasic(
                row,
                $"{row.Event.Target ?? "cameras"}",
                NotificationKind.Problem,
                DashboardLinks.Cameras
            ) with
            {
                Over = row.Event.Type is "camera.online",
            },
            // A recognized person is not a problem. Recognizing a previously unknown person resolves the warning.
            "camera" when row.Event is { Type: "camera.person", Correlation: { } id } => CreateBasic(
                row,
                $"visitor {id}",
                row.Event.Severity >= Severity.Warning ? NotificationKind.Problem : NotificationKind.Visitor,
                DashboardLinks.CameraEvents
            ),
            "camera" when row.Event is { Type: "camera.face", Correlation: { } id } => CreateBasic(
                row,
                $"visitor {id}",
                NotificationKind.Problem,
                DashboardLinks.CameraEvents
            ) with
            {
                Over = true,
            },
            "home" when row.Event.Type is "home.offline" or "home.online" => CreateBasic(
                row,
                "home",
                NotificationKind.Problem,
                DashboardLinks.SmartHome
            ) with
            {
                Over = row.Event.Type is "home.online",
            },
            "drill" when row.Event.Severity >= Severity.Warning => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                DashboardLinks.RestoreDrills(row.Event.Cluster)
            ),
            // A user who starts a backup sees its error in the web UI.
            "host-config" when row.Event is { Type: "host-config.failed", Actor: null } => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                DashboardLinks.HostBackups(row.Event.Cluster)
            ),
            "guest-update" when row.Event.Severity >= Severity.Warning => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                DashboardLinks.GuestUpdates(row.Event.Cluster)
            ),
            "rolling-update" when row.Event.Severity >= Severity.Warning => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                DashboardLinks.RollingUpdates(row.Event.Cluster)
            ),
            "ssh" when row.Event.Severity >= Severity.Critical => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                DashboardLinks.SshSettings
            ),
            "safety" or "events" or "home" when row.Event.Severity >= Severity.Warning => CreateBasic(
                row,
                $"event {row.Id}",
                NotificationKind.Problem,
                row.Event.Type.StartsWith("home.", StringComparison.Ordinal)
                    ? DashboardLinks.SmartHome
                    : DashboardLinks.Activity(row.Event.Cluster)
            ),
            _ => null,
        };

    private static Notification CreateBasic(EventRow row, string thread, NotificationKind kind, string path) =>
        new()
        {
            Thread = thread,
            Kind = kind,
            Severity = row.Event.Severity,
            Title = row.Event.Summary,
            Path = path,
            Cluster = row.Event.Cluster,
            Target = row.Event.Target,
            At = row.At,
            // A one-time event needs no reminder.
            Known = kind is not NotificationKind.Approval,
        };

    private static Notification CreateApproval(EventRow row, string id)
    {
        var notification = CreateBasic(
            row,
            $"approval {id}",
            NotificationKind.Approval,
            DashboardLinks.Approval(id)
        ) with
        {
            Over = row.Event.Type is "approval.decided",
            Severity = Severity.Warning,
        };
        if (row.Event.Data?.Deserialize(NotificationsJson.Default.ApprovalEventData) is not { } request)
        {
            return notification;
        }

        return notification with
        {
            Title = request.Action,
            Text = JoinLines([
                request.Guests is null ? "" : $"Guests: {request.Guests}",
                $"Requested by {request.Requester}.",
            ]),
            Cluster = request.Cluster,
            Target = request.Target,
            ExpiresAt = request.ExpiresAt,
        };
    }

    private static Notification Create(EventRow row, AlertEventData alert) =>
        CreateBasic(row, alert.Id, NotificationKind.Problem, DashboardLinks.Alert(alert.Id)) with
        {
            Severity = ParseSeverity(alert.Severity),
            Title = alert.Summary,
            Text = JoinLines([
                row.Event.Summary == alert.Summary ? "" : row.Event.Summary,
                .. FormatEvidence(alert.Why),
            ]),
            Over = alert.ClearedAt is not null || row.Event.Type is "alert.cleared",
            Known = alert.AcknowledgedBy is not null,
            SilencedUntil = alert.SilencedUntil,
        };

    private static Notification Create(EventRow row, IncidentEventData incident) =>
        CreateBasic(
            row,
            incident.Alerts is [var first, ..] ? first : incident.Id,
            NotificationKind.Problem,
            DashboardLinks.Incident(incident.Id)
        ) with
        {
            Severity = ParseSeverity(incident.Severity),
            Title = incident.Summary,
            Incident = true,
            Text = JoinLines([
                // The summary of the proposing event already states the proposal. Later events replace that text.
                row.Event.Type
                    is "incident.proposed"
                    ? ""
                    : DescribeProposal(incident),
                DescribeStep(row.Event, incident),
                incident.LikelyCause is { } cause ? $"Likely cause: {cause}" : "",
                incident.Guess is { } hypothesis ? $"Possible cause (suggested by a model): {hypothesis}" : "",
                .. FormatEvidence(incident.Evidence),
            ]),
            Over = row.Event.Type is "incident.resolved",
            Urgent = row.Event.Type is "incident.proposed" or "incident.escalated",
            Mending = incident.State?.ToLowerInvariant() is "acting" or "verifying",
            AwaitsApproval = incident.IsProposed,
            Known = incident.AcknowledgedBy is not null,
            SilencedUntil = incident.SilencedUntil,
        };

    private static string DescribeStep(NewEvent step, IncidentEventData incident)
    {
        // The cause has its own line, and the updated message must still say why no fix is running.
        if (step.Type is "incident.investigated")
        {
            return incident.IsProposed ? "" : incident.Blocked ?? "";
        }

        return step.Summary == incident.Summary ? "" : step.Summary;
    }

    private static string DescribeProposal(IncidentEventData incident) =>
        incident is { IsProposed: true, Proposal: { } proposal }
            ? $"Proposed fix, awaiting approval: {proposal.InWords.TrimEnd('.')}. {incident.Blocked}".TrimEnd()
            : "";

    private static Severity ParseSeverity(string severity) =>
        severity.Equals("critical", StringComparison.OrdinalIgnoreCase) ? Severity.Critical : Severity.Warning;

    private static IEnumerable<string> FormatEvidence(IReadOnlyList<EvidenceEventData>? facts) =>
        (facts ?? []).Take(MaxFacts).Select(f => EvidenceText.Format(f.What, f.Seen, f.Limit));

    private static string JoinLines(IEnumerable<string> lines) => string.Join('\n', lines.Where(l => l.Length > 0));

    private static string GetString(JsonElement? data, string name) =>
        data is { ValueKind: JsonValueKind.Object } fields
        && fields.TryGetProperty(name, out var text)
        && text.ValueKind is JsonValueKind.String
            ? text.GetString()!
            : "";
}

/// <summary>The fields of an alert event that notifications use.</summary>
internal sealed record AlertEventData
{
    public required string Id { get; init; }
    public required string Severity { get; init; }
    public required string Summary { get; init; }

    /// <summary>The evidence for the alert.</summary>
    public IReadOnlyList<EvidenceEventData>? Why { get; init; }
    public DateTimeOffset? ClearedAt { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }
    public string? Cause { get; init; }
}

/// <summary>The fields of an incident event that notifications use.</summary>
internal sealed record IncidentEventData
{
    public required string Id { get; init; }
    public string? State { get; init; }
    public required string Severity { get; init; }
    public required string Summary { get; init; }
    public IReadOnlyList<string>? Alerts { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }
    public IReadOnlyList<EvidenceEventData>? Evidence { get; init; }
    public string? LikelyCause { get; init; }
    public string? Guess { get; init; }
    public ProposalEventData? Proposal { get; init; }

    /// <summary>While a fix is proposed, the reason why it needs approval.</summary>
    public string? Blocked { get; init; }

    [JsonIgnore]
    public bool IsProposed => string.Equals(State, "proposed", StringComparison.OrdinalIgnoreCase);
}

internal sealed record ProposalEventData(string InWords);

internal sealed record EvidenceEventData(string What, string Seen, string? Limit = null);
