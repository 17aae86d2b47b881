using Dapper;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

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
            connection =>
            {
                var links = connection
                    .Query<MessengerLinkRow>("SELECT * FROM messenger_links ORDER BY user_name")
                    .ToList();
                return links.Select(link => Resolve(connection, link)).OfType<LinkedUser>().ToList();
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
            connection => Resolve(connection, FindByChat(connection, chatId)),
            cancellationToken
        );
        return user is null ? null : await ApplySuspensionAsync(user, cancellationToken);
    }

    /// <summary>Returns the owner of a chat even if the link has ended, which must not lift their limits.</summary>
    public Task<LinkedUser?> FindRecipientAsync(string chatId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                FindByChat(connection, chatId) is { } link
                && AccountStore.Find(connection, link.UserName) is { } account
                    ? ToUser(link, account)
                    : null,
            cancellationToken
        );

    /// <summary>Whether the chat belonged to a deleted account.</summary>
    public Task<bool> IsOwnerDeletedAsync(string chatId, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => Find(connection, DeletedPrefix + chatId) is not null, cancellationToken);

    /// <summary>Keeps the ID of the user's chat. Otherwise their channel would get everything from now on.</summary>
    void IAccountData.DeleteRows(SqliteConnection connection, string userName)
    {
        if (Find(connection, userName) is not { } link)
        {
            return;
        }

        connection.Execute("DELETE FROM messenger_links WHERE user_name = @userName", new { userName });
        if (AccountStore.Exists(connection, userName))
        {
            Insert(
                connection,
                new MessengerLinkRow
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
    IReadOnlyList<string> IDelegatedAccess.RestrictRows(SqliteConnection connection, AccessChange change) =>
        (change.IsWidening || change.Role is AccountRole.Device) && End(connection, change.User)
            ? ["ended the Telegram link"]
            : [];

    /// <summary>Returns the time to store for a link that is requested now. The clock may have been set back.</summary>
    public async Task<DateTimeOffset> GetLinkTimeAsync(string userName, CancellationToken cancellationToken)
    {
        var account = await db.ReadAsync(connection => AccountStore.Find(connection, userName), cancellationToken);
        var now = time.GetUtcNow();
        return account?.PasswordChangedAt > now ? account.PasswordChangedAt : now;
    }

    /// <summary>Replaces the earlier links of the account and the chat. Returns false if the account cannot be linked.</summary>
    public Task<bool> AddAsync(MessengerLinkRow link, Guid? accountId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                if (Resolve(connection, link) is not { } user || user.AccountId != accountId)
                {
                    return false;
                }

                connection.Execute(
                    "DELETE FROM messenger_links WHERE user_name = @UserName OR chat_id = @ChatId",
                    new { link.UserName, link.ChatId }
                );
                Insert(connection, link);
                return true;
            },
            cancellationToken
        );

    /// <summary>Ends the link, but keeps the chat's ID. Otherwise a user could lift the limits on their notifications.</summary>
    public Task<bool> EndAsync(string userName, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => End(connection, userName), cancellationToken);

    public static bool End(SqliteConnection connection, string userName) =>
        connection.Execute(
            """
            UPDATE messenger_links SET linked_at = 0, chat_name = '', conversation_id = NULL
            WHERE user_name = @userName AND linked_at <> 0
            """,
            new { userName }
        ) > 0;

    public static void DeleteAll(SqliteConnection connection) => connection.Execute("DELETE FROM messenger_links");

    /// <summary>Switches to a new conversation, or to none.</summary>
    public Task SetConversationAsync(string userName, string? conversationId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    UPDATE messenger_links SET conversation_id = @conversationId, relayed_line = 0, pending_questions = 0
                    WHERE user_name = @userName
                    """,
                    new { userName, conversationId }
                ),
            cancellationToken
        );

    /// <summary>Changes the conversation fields of a link that still has this conversation. Returns the changed link, or null.</summary>
    public Task<MessengerLinkRow?> ChangeConversationAsync(
        string userName,
        string conversationId,
        Action<MessengerLinkRow> change,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                var link = Find(connection, userName);
                if (link?.ConversationId != conversationId)
                {
                    return null;
                }

                change(link);
                connection.Execute(
                    """
                    UPDATE messenger_links
                    SET conversation_id = @ConversationId, relayed_line = @RelayedLine, pending_questions = @PendingQuestions
                    WHERE user_name = @UserName
                    """,
                    link
                );
                return link;
            },
            cancellationToken
        );

    private static MessengerLinkRow? Find(SqliteConnection connection, string userName) =>
        connection.QueryFirstOrDefault<MessengerLinkRow>(
            "SELECT * FROM messenger_links WHERE user_name = @userName",
            new { userName }
        );

    private static MessengerLinkRow? FindByChat(SqliteConnection connection, string chatId) =>
        connection.QueryFirstOrDefault<MessengerLinkRow>(
            "SELECT * FROM messenger_links WHERE chat_id = @chatId",
            new { chatId }
        );

    private static void Insert(SqliteConnection connection, MessengerLinkRow link) =>
        connection.Execute(
            """
            INSERT INTO messenger_links
                (user_name, chat_id, chat_name, linked_at, conversation_id, relayed_line, pending_questions)
            VALUES (@UserName, @ChatId, @ChatName, @LinkedAt, @ConversationId, @RelayedLine, @PendingQuestions)
            """,
            link
        );

    private async Task<LinkedUser> ApplySuspensionAsync(LinkedUser user, CancellationToken cancellationToken) =>
        user with
        {
            LacksSecondFactor = await enrollment.AppliesToAccountAsync(user.Name, cancellationToken),
        };

    // Like a session, a link ends with the password. A voice device is an operator for the gate, but cannot chat.
    private LinkedUser? Resolve(SqliteConnection connection, MessengerLinkRow? link) =>
        link is not null
        && link.LinkedAt != DateTimeOffset.UnixEpoch
        && AccountStore.Find(connection, link.UserName) is { Role: >= AccountRole.Viewer } account
        && account.PasswordChangedAt <= link.LinkedAt
            ? ToUser(link, account)
            : null;

    private LinkedUser ToUser(MessengerLinkRow link, Account account) =>
        new(link, account.Id, CallerFactory.ToSafetyRole(account.Role), account.Scope)
        {
            IsSignInOverdue = account.IsSignInOverdue(time.GetUtcNow()),
        };
}
