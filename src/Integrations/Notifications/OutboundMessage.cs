using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Notifications;

/// <summary>A notification prepared for one channel.</summary>
/// <param name="Id">The same for every attempt, so that the receiver can detect duplicates.</param>
/// <param name="Notification">The content.</param>
/// <param name="Link">The link to the dashboard, or null if the server's address is not configured.</param>
/// <param name="PreviousMessageId">The channel's ID for the previous message of this thread, or null for the first.</param>
/// <param name="IsEdit">Whether to edit the previous message instead of sending a new one.</param>
/// <param name="IsPossibleDuplicate">The server stopped during an earlier attempt, so the message may already have arrived.</param>
internal sealed record OutboundMessage(
    string Id,
    Notification Notification,
    Uri? Link = null,
    string? PreviousMessageId = null,
    bool IsEdit = false,
    bool IsPossibleDuplicate = false
)
{
    /// <summary>The message updates an earlier one, and should make no sound.</summary>
    public bool IsQuiet { get; init; }

    /// <summary>The text below the headline.</summary>
    public string Text =>
        IsPossibleDuplicate
            ? $"{Content}\n(The server restarted while sending this message, so it may be a duplicate.)".TrimStart()
            : Content;

    /// <summary>The text, followed by the link.</summary>
    public string Body => $"{Text}\n{Link}".Trim();

    private string Content => Notification.Document ?? Notification.Details;

    /// <summary>Converts the times in the message to the time zone of the settings.</summary>
    public OutboundMessage Localize(NotificationSettings settings)
    {
        var zone = NotificationRouter.GetTimeZone(settings);
        return this with
        {
            Notification = Notification with
            {
                Title = Timestamps.Localize(Notification.Title, zone),
                Text = Timestamps.Localize(Notification.Text, zone),
                Document = Notification.Document is { } document ? Timestamps.Localize(document, zone) : null,
            },
        };
    }
}
