namespace Jarvis.Integrations.Notifications;

/// <summary>A queued or finished delivery. <c>FallbackChannels</c> has channel IDs, separated by commas.</summary>
internal sealed record DeliveryRow(
    long Id,
    string Key,
    string Thread,
    string PathKey,
    long Channel,
    string FallbackChannels,
    string NotificationJson,
    int Severity,
    bool ShouldAlert,
    DeliveryState State,
    int Attempts,
    bool IsPossibleDuplicate,
    DateTimeOffset CreatedAt,
    DateTimeOffset DueAt,
    DateTimeOffset? EndedAt,
    string? Response,
    string? PreviousMessageId
)
{
    public List<long> GetFallbackChannels() =>
        [.. FallbackChannels.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(long.Parse)];

    /// <summary>Moves on to the next fallback channel. Without one, the delivery is dropped for this reason.</summary>
    public DeliveryRow SkipChannel(DateTimeOffset now, string reason) =>
        GetFallbackChannels() is [var next, .. var rest]
            ? this with
            {
                Channel = next,
                FallbackChannels = string.Join(',', rest),
                State = DeliveryState.Waiting,
            }
            : Drop(now, reason);

    public DeliveryRow Drop(DateTimeOffset now, string reason) =>
        this with
        {
            State = DeliveryState.Dropped,
            EndedAt = now,
            Response = reason,
        };
}
