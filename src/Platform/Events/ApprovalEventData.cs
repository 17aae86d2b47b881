using System.Text.Json;

namespace Jarvis.Platform.Events;

/// <summary>
/// The data of an <c>approval.asked</c> event. The cluster and target are not in the event's own fields, which would
/// show the request to every user who can see the target.
/// </summary>
/// <param name="Action">The action and its targets, in words.</param>
/// <param name="Requester">The user, client or runbook that requested the action.</param>
/// <param name="Guests">The affected guests that <paramref name="Action"/> does not name, or null.</param>
/// <param name="Cluster">The key of the targets' cluster.</param>
/// <param name="Target">The main target, in the form of <see cref="NewEvent.Target"/>. Null if there are several.</param>
/// <param name="ExpiresAt">When the request expires.</param>
internal sealed record ApprovalEventData(
    string Action,
    string Requester,
    string? Guests,
    string? Cluster,
    string? Target,
    DateTimeOffset ExpiresAt
)
{
    /// <summary>Returns the requested action, also to a reader who gets no data. Null for any other event.</summary>
    public static string? ReadAction(EventRow row) =>
        row.Event is { Type: "approval.asked", Data: { ValueKind: JsonValueKind.Object } data }
        && data.TryGetProperty("action", out var action)
            ? action.GetString()
            : row.RequestedAction;
}
