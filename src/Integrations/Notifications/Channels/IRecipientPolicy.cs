namespace Jarvis.Integrations.Notifications;

/// <summary>Returns what a recipient may see of a notification, or null for nothing.</summary>
/// <param name="notification">The whole notification.</param>
/// <param name="hasEarlierMessage">Whether the recipient already has a message about its thread.</param>
internal delegate Notification? RecipientFilter(Notification notification, bool hasEarlierMessage);

/// <summary>The one user whom a channel reaches.</summary>
/// <param name="User">The name of the account.</param>
/// <param name="RelayedConversation">The conversation whose new lines the user already gets on this channel.</param>
internal sealed record ChannelOwner(string User, string? RelayedConversation);

/// <summary>Limits a channel that reaches one user to what that user may see.</summary>
internal interface IRecipientPolicy
{
    /// <summary>Returns null if the channel may get everything.</summary>
    /// <exception cref="System.Data.Common.DbException">The recipient cannot be determined.</exception>
    Task<RecipientFilter?> FindFilterAsync(StoredChannel channel, CancellationToken cancellationToken);

    /// <summary>Returns null for a shared channel.</summary>
    Task<ChannelOwner?> FindOwnerAsync(StoredChannel channel, CancellationToken cancellationToken);

    /// <summary>Whether the channel may get only some of the problems.</summary>
    Task<bool> HasScopeAsync(StoredChannel channel, CancellationToken cancellationToken);

    /// <summary>Whether the channel's scope has only parts of clusters, so that it gets no problem of a whole cluster.</summary>
    Task<bool> HasPartialScopeAsync(StoredChannel channel, CancellationToken cancellationToken);
}
