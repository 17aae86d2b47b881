using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Messaging;

/// <summary>Stores the links of accounts. Only valid links give access.</summary>
internal sealed class MessengerLinkStore(AppDb db, EnrollmentRequirement enrollment, TimeProvider time)
    : IDelegatedAccess
{
    /// <summary>Precedes the chat's ID in the row that a deleted account leaves. No account can have such a name.</summary>
    public const string DeletedPrefix = "deleted:";

    public async Task<IReadOnlyList<LinkedUser>> ListAsync(CancellationToken cancellationToken)
    {
        var stored = await db.ReadAsync(
            context =>
            {
                var links = context.Set<MessengerLinkEntity>().OrderBy(e => e.UserName).ToList();
                return links.Select(link => Resolve(context, link)).OfType<LinkedUser>().ToList();
            },
            cancellationToken
        );
        List<LinkedUser> users = [];
        foreach (var user in stored)
        {
            users.Add(await ApplySuspensionAsync(user, cancellationToken));
        }

        return users;
    }

    public async Task<LinkedUser?> FindByChatAsync(string chatId, CancellationToken cancellationToken)
    {
        var user = await db.ReadAsync(
            context => Resolve(context, context.Set<MessengerLinkEntity>().SingleOrDefault(e => e.ChatId == chatId)),
            cancellationToken
        );
        return user is null ? null : await ApplySuspensionAsync(user, cancellationToken);
    }

    /// <summary>Returns the owner of a chat even if the link has ended, which must not lift their limits.</summary>
    public Task<LinkedUser?> FindRecipientAsync(string chatId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context.Set<MessengerLinkEntity>().SingleOrDefault(e => e.ChatId == chatId) is { } link
                && AccountStore.Find(context, link.UserName) is { } account
                    ? ToUser(link, account)
                    : null,
            cancellationToken
        );

    /// <summary>Whether the chat belonged to a deleted account.</summary>
    public Task<bool> IsOwnerDeletedAsync(string chatId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Find<MessengerLinkEntity>(DeletedPrefix + chatId) is not null,
            cancellationToken
        );

    /// <summary>Keeps the ID of the user's chat. Otherwise their channel would get everything from now on.</summary>
    void IAccountData.DeleteRows(AppDbContext context, string userName)
    {
        if (context.Find<MessengerLinkEntity>(userName) is not { } link)
        {
            return;
        }

        context.Set<MessengerLinkEntity>().Where(e => e.UserName == userName).ExecuteDelete();
        if (context.Find<AccountEntity>(userName) is not null)
        {
            context.Insert(
                new MessengerLinkEntity
                {
                    UserName = DeletedPrefix + link.ChatId,
                    ChatId = link.ChatId,
                    ChatName = "",
                    LinkedAt = DateTimeOffset.UnixEpoch,
                }
            );
        }
    }

    /// <summary>A link follows its account down. For more rights, the user signs in and links the chat again.</summary>
    IReadOnlyList<string> IDelegatedAccess.RestrictRows(AppDbContext context, AccessChange change) =>
        (change.IsWidening || change.Role is AccountRole.Device) && End(context, change.User)
            ? ["ended the Telegram link"]
            : [];

    /// <summary>Returns the time to store for a link that is requested now. The clock may have been set back.</summary>
    public async Task<DateTimeOffset> GetLinkTimeAsync(string userName, CancellationToken cancellationToken)
    {
        var account = await db.ReadAsync(context => AccountStore.Find(context, userName), cancellationToken);
        var now = time.GetUtcNow();
        return account?.PasswordChangedAt > now ? account.PasswordChangedAt : now;
    }

    /// <summary>Replaces the earlier links of the account and the chat. Returns false if the account cannot be linked.</summary>
    public Task<bool> AddAsync(MessengerLinkEntity link, Guid? accountId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (Resolve(context, link) is not { } user || user.AccountId != accountId)
                {
                    return false;
                }

                context
                    .Set<MessengerLinkEntity>()
                    .Where(e => e.UserName == link.UserName || e.ChatId == link.ChatId)
                    .ExecuteDelete();
                context.Insert(link);
                return true;
            },
            cancellationToken
        );

    /// <summary>Ends the link, but keeps the chat's ID. Otherwise a user could lift the limits on their notifications.</summary>
    public Task<bool> EndAsync(string userName, CancellationToken cancellationToken) =>
        db.WriteAsync(context => End(context, userName), cancellationToken);

    public static bool End(AppDbContext context, string userName) =>
        context
            .Set<MessengerLinkEntity>()
            .Where(e => e.UserName == userName && e.LinkedAt != DateTimeOffset.UnixEpoch)
            .ExecuteUpdate(s =>
                s.SetProperty(e => e.LinkedAt, DateTimeOffset.UnixEpoch)
                    .SetProperty(e => e.ChatName, "")
                    .SetProperty(e => e.ConversationId, (string?)null)
            ) > 0;

    /// <summary>Switches to a new conversation, or to none.</summary>
    public Task SetConversationAsync(string userName, string? conversationId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<MessengerLinkEntity>()
                    .Where(e => e.UserName == userName)
                    .ExecuteUpdate(s =>
                        s.SetProperty(e => e.ConversationId, conversationId)
                            .SetProperty(e => e.RelayedLine, 0)
                            .SetProperty(e => e.PendingQuestions, 0)
                    ),
            cancellationToken
        );

    /// <summary>Changes a link only if it still has this conversation. Returns the changed link, or null.</summary>
    public Task<MessengerLinkEntity?> ChangeConversationAsync(
        string userName,
        string conversationId,
        Action<MessengerLinkEntity> change,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                var link = context.Find<MessengerLinkEntity>(userName);
                if (link?.ConversationId != conversationId)
                {
                    return null;
                }

                change(link);
                context.Save(link);
                return link;
            },
            cancellationToken
        );

    private async Task<LinkedUser> ApplySuspensionAsync(LinkedUser user, CancellationToken cancellationToken) =>
        user with
        {
            LacksSecondFactor = await enrollment.AppliesToAccountAsync(user.Name, cancellationToken),
        };

    // Like a session, a link ends with the password. A voice device is an operator for the gate, but cannot chat.
    private LinkedUser? Resolve(AppDbContext context, MessengerLinkEntity? link) =>
        link is not null
        && link.LinkedAt != DateTimeOffset.UnixEpoch
        && AccountStore.Find(context, link.UserName) is { Role: >= AccountRole.Viewer } account
        && account.PasswordChangedAt <= link.LinkedAt
            ? ToUser(link, account)
            : null;

    private LinkedUser ToUser(MessengerLinkEntity link, Account account) =>
        new(link, account.Id, CallerFactory.ToSafetyRole(account.Role), account.Scope)
        {
            IsSignInOverdue = account.IsSignInOverdue(time.GetUtcNow()),
        };
}
