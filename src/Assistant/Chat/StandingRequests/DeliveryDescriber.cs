using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Says where a reminder or report will appear.</summary>
internal sealed class DeliveryDescriber(PersonalMessagePublisher publisher)
{
    public async Task<string> DescribeAsync(StandingRequest request, Caller caller, CancellationToken cancellationToken)
    {
        var isReminder = request.Kind is StandingRequestKind.Reminder;
        var channels = await publisher.ListChannelNamesAsync(
            StandingNotifications.Create(request, request.Description, DashboardLinks.Overview, request.CreatedAt),
            mayUseSharedChannels: isReminder || caller.Access is null,
            cancellationToken
        );
        var place = request switch
        {
            _ when isReminder => "The reminder will appear under Activity",
            { ConversationId: null } => "The report will appear in a new conversation of the chat",
            _ => "The report will appear in this conversation",
        };
        return channels.Count > 0
            ? $"{place}, and be sent to {DisplayFormat.List(channels)}."
            : $"{place} only, because no notification channel is set up for it.";
    }
}
