using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Chat;

[JsonConverter(typeof(CamelCaseEnumConverter<StandingRequestKind>))]
public enum StandingRequestKind
{
    Condition,
    Scheduled,
    Reminder,
}

/// <summary>A standing request that has not ended.</summary>
/// <param name="Id">The number by which it is cancelled.</param>
/// <param name="Kind">Whether it waits for a condition or a time, or is a reminder.</param>
/// <param name="Description">The request in words.</param>
/// <param name="Status">What the checks of a condition have seen so far.</param>
/// <param name="NextRunAt">When the next report or the reminder is due. Null for a condition.</param>
/// <param name="ExpiresAt">When the request ends.</param>
/// <param name="ConversationId">The conversation that receives the reports, if there is one yet.</param>
public sealed record StandingRequestView(
    [Unit(UnitKind.Identifier)] long Id,
    StandingRequestKind Kind,
    string Description,
    string? Status,
    DateTimeOffset? NextRunAt,
    DateTimeOffset ExpiresAt,
    string? ConversationId
);

public sealed record StandingRequestList(IReadOnlyList<StandingRequestView> Items);

/// <summary>A request that was set. <c>Summary</c> also says where its reports will appear.</summary>
public sealed record StandingRequestResult(
    [Unit(UnitKind.Identifier)] long Id,
    string Summary,
    DateTimeOffset ExpiresAt
);
