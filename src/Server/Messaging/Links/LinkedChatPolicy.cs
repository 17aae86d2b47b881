using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Applies the role and scope of a linked user to the notifications that a channel sends to their chat.</summary>
internal sealed class LinkedChatPolicy(IServiceProvider services, MessengerLinkStore links, EventLog events)
    : IRecipientPolicy
{
    // Resolved on use, because both depend on the notification channels.
    private MessengerConnection Connection => services.GetRequiredService<MessengerConnection>();

    private SafetyKernel Kernel => services.GetRequiredService<SafetyKernel>();

    public async Task<RecipientFilter?> FindFilterAsync(StoredChannel channel, CancellationToken cancellationToken)
    {
        if (FindChatId(channel) is not { } chatId)
        {
            return null;
        }

        if (await links.FindRecipientAsync(chatId, cancellationToken) is { SeesEverything: false } user)
        {
            return (notification, hasEarlierMessage) => Filter(user, notification, hasEarlierMessage);
        }

        return await links.IsOwnerDeletedAsync(chatId, cancellationToken) ? (_, _) => null : null;
    }

    public async Task<ChannelOwner?> FindOwnerAsync(StoredChannel channel, CancellationToken cancellationToken)
    {
        if (
            FindChatId(channel) is not { } chatId
            || await links.FindRecipientAsync(chatId, cancellationToken) is not { } user
        )
        {
            return null;
        }

        var isRelayed = !user.IsSuspended && (await Connection.FindBotAsync(cancellationToken)).Value is not null;
        return new(user.Name, isRelayed ? user.Link.ConversationId : null);
    }

    public async Task<bool> HasScopeAsync(StoredChannel channel, CancellationToken cancellationToken) =>
        FindChatId(channel) is { } chatId
        && (
            await links.FindRecipientAsync(chatId, cancellationToken) is { Scope: not null }
            || await links.IsOwnerDeletedAsync(chatId, cancellationToken)
        );

    public async Task<bool> HasPartialScopeAsync(StoredChannel channel, CancellationToken cancellationToken) =>
        FindChatId(channel) is { } chatId
        && await links.FindRecipientAsync(chatId, cancellationToken) is { Scope: { } scope }
        && !scope.HasWholeClusters();

    private string? FindChatId(StoredChannel channel) =>
        Connection.FindMessenger(channel) is { } messenger && MessengerConnection.FindValues(channel) is { } values
            ? messenger.GetChatId(values)
            : null;

    private bool MayDecide(LinkedUser user, string approvalId) =>
        user.Role >= Role.Operator
        && (
            Kernel.Approvals.Find(approvalId) is { } approval
                ? PersonalCalls.IsVisible(approval.Tool, approval.Person, user.Name, user.Role)
                : user.Scope is null
        );

    private Notification? Filter(LinkedUser user, Notification notification, bool hasEarlierMessage)
    {
        using var scope = AmbientScope.Enter(user.Scope);
        // The guest may have been deleted since, and the message must not stay open.
        var endsEarlierMessage = hasEarlierMessage && notification.IsResolved;
        if (user.IsSignInOverdue)
        {
            var isAboutSuspension = notification.Kind is NotificationKind.Problem && notification.Owner == user.Name;
            return isAboutSuspension ? notification : null;
        }

        if (notification.Kind is NotificationKind.Approval)
        {
            var id = notification.Thread[ApprovalNotifier.ThreadPrefix.Length..];
            return endsEarlierMessage || MayDecide(user, id) ? notification : null;
        }

        if (!notification.IsVisibleTo(user.Name, user.Role))
        {
            return null;
        }

        if (user.Scope is null || notification.Owner == user.Name || notification.Requester == user.Name)
        {
            return notification;
        }

        // The details can quote the journal of a node, and name other guests.
        return endsEarlierMessage || events.Visibility.CanSee(notification.Cluster, notification.Target)
            ? notification with
            {
                Text = "",
                Document = null,
            }
            : null;
    }
}
