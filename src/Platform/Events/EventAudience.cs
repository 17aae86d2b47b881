using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Events;

/// <summary>Decides which events a reader sees. Every path that returns events to a user or a key applies it.</summary>
/// <param name="User">The signed-in user, who sees the events of their own account. Null for an API key.</param>
/// <param name="IsOperator">Whether the reader has at least the operator role.</param>
/// <param name="IsAdmin">Whether the reader is an administrator.</param>
public sealed partial record EventAudience(string? User, bool IsOperator, bool IsAdmin)
{
    /// <summary>The families of events that contain sign-ins, client addresses, accounts, credentials, file names or reminders.</summary>
    private static readonly string[] AdminFamilies =
    [
        "auth",
        "file-restore",
        "host-config",
        "key",
        "messenger",
        "mfa",
        "oauth",
        "oidc",
        "password",
        "reminder",
        "secrets",
        "session",
        "sso",
        "terminal",
        "user",
        "wall",
        "watcher",
    ];

    private static readonly string[] OperatorAndAdminFamilies = [.. AdminFamilies, "spend"];

    /// <summary>The audience of text that all viewers can read, such as an incident's evidence.</summary>
    public static EventAudience Everyone { get; } = new(null, IsOperator: false, IsAdmin: false);

    /// <summary>When the user's account was created. Earlier events with its name belong to a deleted account.</summary>
    public DateTimeOffset UserSince { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>The first parts of the event types that are hidden, unless the user is the event's actor.</summary>
    internal IReadOnlyList<string> HiddenFamilies =>
        this switch
        {
            { IsAdmin: true } => [],
            { IsOperator: true } => AdminFamilies,
            _ => OperatorAndAdminFamilies,
        };

    public static EventAudience From(ClaimsPrincipal? principal) =>
        principal is null
            ? Everyone
            : new(
                principal.Identity?.Name,
                principal.IsInRole("operator") || principal.IsInRole("admin"),
                principal.IsInRole("admin")
            )
            {
                UserSince = AccountClaims.GetCreatedAt(principal) ?? DateTimeOffset.UnixEpoch,
            };

    /// <summary>Returns the event as this audience may see it, or null if it is hidden.</summary>
    public EventRow? Filter(EventRow row)
    {
        var family = row.Event.Type.Split('.', 2)[0];
        var isOwn = User is not null && row.Event.Actor == User && row.At >= UserSince;
        if (HiddenFamilies.Contains(family, StringComparer.Ordinal) && !isOwn)
        {
            return null;
        }

        if (!IsOperator && family is "incident")
        {
            return row with { Event = row.Event with { Data = HideFixArguments(row.Event.Data) } };
        }

        if (IsOperator || family is not ("approval" or "job" or "run" or "safety"))
        {
            return row;
        }

        // The data has the names of keys and jobs. Operators see those anyway, in the requests that they approve.
        var summary = row.Event.Data is null ? KeyActor.Replace(row.Event.Summary, "a program") : row.Event.Summary;
        return row with
        {
            Event = row.Event with { Summary = summary, Data = null },
            RequestedAction = ApprovalEventData.ReadAction(row),
        };
    }

    /// <summary>The name of an API key in the summary of an event that has no data to word it from.</summary>
    [GeneratedRegex(@"\b(?:key|mcp):\S+")]
    private static partial Regex KeyActor { get; }

    /// <summary>The arguments of a proposed fix come from a runbook, which only operators can read.</summary>
    private static JsonElement? HideFixArguments(JsonElement? data)
    {
        if (
            data is not { ValueKind: JsonValueKind.Object } stored
            || JsonObject.Create(stored) is not { } incident
            || incident["proposal"] is not JsonObject proposal
        )
        {
            return data;
        }

        proposal["arguments"] = "{}";
        return JsonElement.Parse(incident.ToJsonString());
    }
}
