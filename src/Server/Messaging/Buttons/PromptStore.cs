using System.Security.Cryptography;
using Dapper;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Server.Messaging;
using Microsoft.Data.Sqlite;

[module: TypeHandler(typeof(PromptKind), typeof(EnumNameHandler<PromptKind>))]

namespace Jarvis.Server.Messaging;

/// <summary>Stores the messages that have buttons, so that the buttons keep working after a restart.</summary>
internal sealed class PromptStore(AppDb db, TimeProvider time) : IPlanDelivery
{
    public static string FormatLabels(IReadOnlyList<MessageButton> buttons) =>
        string.Join('\n', buttons.Select(button => button.Label));

    public static void DeleteAll(SqliteConnection connection) => connection.Execute("DELETE FROM messenger_prompts");

    /// <summary>Creates a prompt without storing it.</summary>
    public PromptRow Create(LinkedUser user, PromptKind kind, string subjectId) =>
        new()
        {
            Id = RandomNumberGenerator.GetHexString(32, lowercase: true),
            UserName = user.Name,
            ChatId = user.ChatId,
            Kind = kind,
            SubjectId = subjectId,
            CreatedAt = time.GetUtcNow(),
        };

    public Task SaveAsync(PromptRow prompt, IReadOnlyList<MessageButton> buttons, CancellationToken cancellationToken)
    {
        prompt.Labels = FormatLabels(buttons);
        return db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT INTO messenger_prompts
                        (id, user_name, chat_id, kind, subject_id, plan_digest, message_id, labels, created_at)
                    VALUES (@Id, @UserName, @ChatId, @Kind, @SubjectId, @PlanDigest, @MessageId, @Labels, @CreatedAt)
                    ON CONFLICT (id) DO UPDATE
                    SET user_name = @UserName, chat_id = @ChatId, kind = @Kind, subject_id = @SubjectId,
                        plan_digest = @PlanDigest, message_id = @MessageId, labels = @Labels, created_at = @CreatedAt
                    """,
                    prompt
                ),
            cancellationToken
        );
    }

    public Task<List<PromptRow>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection => connection.Query<PromptRow>("SELECT * FROM messenger_prompts ORDER BY created_at").ToList(),
            cancellationToken
        );

    public Task<PromptRow?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<PromptRow>("SELECT * FROM messenger_prompts WHERE id = @id", new { id }),
            cancellationToken
        );

    public bool Handles(string channel) => ChatChannels.IsMessenger(channel);

    public Task<bool> HasDeliveredAsync(string userName, string approvalId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.ExecuteScalar<bool>(
                    """
                    SELECT EXISTS (
                        SELECT 1 FROM messenger_prompts
                        WHERE user_name = @userName AND kind = 'Plan' AND subject_id = @approvalId
                            AND message_id IS NOT NULL AND plan_digest IS NOT NULL)
                    """,
                    new { userName, approvalId }
                ),
            cancellationToken
        );

    public Task<PromptRow?> FindByMessageAsync(
        LinkedUser user,
        string messageId,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<PromptRow>(
                    """
                    SELECT * FROM messenger_prompts WHERE user_name = @Name AND chat_id = @ChatId AND message_id = @messageId
                    ORDER BY created_at DESC LIMIT 1
                    """,
                    new
                    {
                        user.Name,
                        user.ChatId,
                        messageId,
                    }
                ),
            cancellationToken
        );

    public Task SetMessageAsync(string id, string messageId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE messenger_prompts SET message_id = @messageId WHERE id = @id",
                    new { id, messageId }
                ),
            cancellationToken
        );

    public Task SetLabelsAsync(string id, string labels, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute("UPDATE messenger_prompts SET labels = @labels WHERE id = @id", new { id, labels }),
            cancellationToken
        );

    public Task DeleteAsync(IReadOnlyList<string> ids, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM messenger_prompts WHERE id IN (SELECT value FROM json_each(@ids))",
                    new { ids = SqlList.From(ids) }
                ),
            cancellationToken
        );
}
