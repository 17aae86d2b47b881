using System.Text.Json;
using Jarvis.Server.Events;

namespace Jarvis.Server.Notifications;

/// <summary>What events say to people. Alerts and incidents carry their whole record; of it only what is told is read.</summary>
internal static class NoticeReader
{
    private const int MostFacts = 4;

    /// <summary>Null when nobody needs to hear of it.</summary>
    public static Notice? Read(EventRow row) =>
        row.What.Type.Split('.')[0] switch
        {
            "alert" => row.What.Data is { } data
            && data.Deserialize(NotificationsJson.Default.ToldAlert) is { Cause: null } alert
                ? Of(row, alert)
                : null,
            "incident" => row.What.Data is { } data
            && data.Deserialize(NotificationsJson.Default.ToldIncident) is { } incident
                ? Of(row, incident)
                : null,
            "approval" when row.What.Correlation is { } id => Plain(
                row,
                $"approval {id}",
                NoticeKind.Approval,
                $"/approvals/{id}"
            ) with
            {
                Over = row.What.Type is "approval.decided",
                Severity = Severity.Warning,
            },
            "digest" => Plain(row, $"event {row.Id}", NoticeKind.Digest, "/") with
            {
                Text = Text(row.What.Data, "text"),
            },
            "reminder" => Plain(row, $"event {row.Id}", NoticeKind.Message, "/"),
            "camera" when row.What.Type is "camera.offline" or "camera.online" => Plain(
                row,
                $"{row.What.Target ?? "cameras"}",
                NoticeKind.Problem,
                "/cameras"
            ) with
            {
                Over = row.What.Type is "camera.online",
            },
            // Whom a camera recognises is no problem; who was unknown, and is recognised later, is none any more.
            "camera" when row.What is { Type: "camera.person", Correlation: { } id } => Plain(
                row,
                $"visitor {id}",
                row.What.Severity >= Severity.Warning ? NoticeKind.Problem : NoticeKind.Visitor,
                "/cameras/seen"
            ),
            "camera" when row.What is { Type: "camera.face", Correlation: { } id } => Plain(
                row,
                $"visitor {id}",
                NoticeKind.Problem,
                "/cameras/seen"
            ) with
            {
                Over = true,
            },
            "home" when row.What.Type is "home.offline" or "home.online" => Plain(
                row,
                "home",
                NoticeKind.Problem,
                "/home"
            ) with
            {
                Over = row.What.Type is "home.online",
            },
            "ssh" when row.What.Severity >= Severity.Critical => Plain(
                row,
                $"event {row.Id}",
                NoticeKind.Problem,
                "/settings/ssh"
            ),
            "safety" or "events" or "home" when row.What.Severity >= Severity.Warning => Plain(
                row,
                $"event {row.Id}",
                NoticeKind.Problem,
                "/"
            ),
            _ => null,
        };

    private static Notice Plain(EventRow row, string thread, NoticeKind kind, string path) =>
        new()
        {
            Thread = thread,
            Kind = kind,
            Severity = row.What.Severity,
            Title = row.What.Summary,
            Path = path,
            Cluster = row.What.Cluster,
            Target = row.What.Target,
            At = row.At,
            // What happened once and does not last asks for no reminder.
            Known = kind is not NoticeKind.Approval,
        };

    private static Notice Of(EventRow row, ToldAlert alert) =>
        Plain(row, alert.Id, NoticeKind.Problem, "/") with
        {
            Severity = SeverityOf(alert.Severity),
            Title = alert.Summary,
            Text = Lines([row.What.Summary == alert.Summary ? "" : row.What.Summary, .. Facts(alert.Why)]),
            Over = alert.ClearedAt is not null || row.What.Type is "alert.cleared",
            Known = alert.AcknowledgedBy is not null,
            SilencedUntil = alert.SilencedUntil,
        };

    private static Notice Of(EventRow row, ToldIncident incident) =>
        Plain(
            row,
            incident.Alerts is [var first, ..] ? first : incident.Id,
            NoticeKind.Problem,
            $"/incidents/{incident.Id}"
        ) with
        {
            Severity = SeverityOf(incident.Severity),
            Title = incident.Summary,
            Incident = true,
            Text = Lines([
                row.What.Summary == incident.Summary ? "" : row.What.Summary,
                incident.Guess is { } guess ? $"A model's guess: {guess}" : "",
                .. Facts(incident.Evidence),
            ]),
            Over = row.What.Type is "incident.resolved",
            Urgent = row.What.Type is "incident.proposed" or "incident.escalated",
            Mending = incident.State?.ToLowerInvariant() is "acting" or "verifying",
            Known = incident.AcknowledgedBy is not null,
            SilencedUntil = incident.SilencedUntil,
        };

    private static Severity SeverityOf(string severity) =>
        severity.Equals("critical", StringComparison.OrdinalIgnoreCase) ? Severity.Critical : Severity.Warning;

    private static IEnumerable<string> Facts(IReadOnlyList<ToldFact>? facts) =>
        (facts ?? [])
            .Take(MostFacts)
            .Select(f => $"{f.What}: {f.Seen}{(f.Limit is null ? "" : $" (limit {f.Limit})")}");

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines.Where(l => l.Length > 0));

    private static string Text(JsonElement? data, string name) =>
        data is { ValueKind: JsonValueKind.Object } fields
        && fields.TryGetProperty(name, out var text)
        && text.ValueKind is JsonValueKind.String
            ? text.GetString()!
            : "";
}

/// <summary>What is told of an alert.</summary>
internal sealed record ToldAlert
{
    public required string Id { get; init; }
    public required string Severity { get; init; }
    public required string Summary { get; init; }
    public IReadOnlyList<ToldFact>? Why { get; init; }
    public DateTimeOffset? ClearedAt { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }
    public string? Cause { get; init; }
}

/// <summary>What is told of an incident.</summary>
internal sealed record ToldIncident
{
    public required string Id { get; init; }
    public string? State { get; init; }
    public required string Severity { get; init; }
    public required string Summary { get; init; }
    public IReadOnlyList<string>? Alerts { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }
    public IReadOnlyList<ToldFact>? Evidence { get; init; }
    public string? Guess { get; init; }
}

internal sealed record ToldFact(string What, string Seen, string? Limit = null);
