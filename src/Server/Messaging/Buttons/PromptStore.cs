using System.Security.Cryptography;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Messaging;

/// <summary>Stores the messages that have buttons, so that the buttons keep working after a restart.</summary>
internal sealed class PromptStore(AppDb db, TimeProvider time) : IPlanDelivery
{
    public static string FormatLabels(IReadOnlyList<MessageButton> buttons) =>
        string.Join('\n', buttons.Select(button => button.Label));

    /// <summary>Creates a prompt without storing it.</summary>
    public PromptEntity Create(LinkedUser user, PromptKind kind, string subjectId) =>
        new()
        {
            Id = RandomNumberGenerator.GetHexString(32, lowercase: true),
            UserName = user.Name,
            ChatId = user.ChatId,
            Kind = kind,
            SubjectId = subjectId,
            CreatedAt = time.GetUtcNow(),
        };

    public Task SaveAsync(
        PromptEntity prompt,
        IReadOnlyList<MessageButton> buttons,
        CancellationToken cancellationToken
    )
    {
        prompt.Labels = FormatLabels(buttons);
        return db.WriteAsync(context => context.Upsert(prompt), cancellationToken);
    }

    public Task<List<PromptEntity>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<PromptEntity>().OrderBy(e => e.CreatedAt).ToList(), cancellationToken);

    public Task<PromptEntity?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Find<PromptEntity>(id), cancellationToken);

    public bool Handles(string channel) => ChatChannels.IsMessenger(channel);

    public Task<bool> HasDeliveredAsync(string userName, string approvalId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context
                    .Set<PromptEntity>()
                    .Any(e =>
                        e.UserName == userName
                        && e.Kind == PromptKind.Plan
                        && e.SubjectId == approvalId
                        && e.MessageId != null
                        && e.PlanDigest != null
                    ),
            cancellationToken
        );

    public Task<PromptEntity?> FindByMessageAsync(
        LinkedUser user,
        string messageId,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
                context
                    .Set<PromptEntity>()
                    .OrderByDescending(e => e.CreatedAt)
                    .FirstOrDefault(e =>
                        e.UserName == user.Name && e.ChatId == user.ChatId && e.MessageId == messageId
                    ),
            cancellationToken
        );

    public Task SetMessageAsync(string id, string messageId, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => Find(context, id).ExecuteUpdate(s => s.SetProperty(e => e.MessageId, messageId)),
            cancellationToken
        );

    public Task SetLabelsAsync(string id, string labels, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => Find(context, id).ExecuteUpdate(s => s.SetProperty(e => e.Labels, labels)),
            cancellationToken
        );

    public Task DeleteAsync(IReadOnlyList<string> ids, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<PromptEntity>().Where(e => ids.Contains(e.Id)).ExecuteDelete(),
            cancellationToken
        );

    private static IQueryable<PromptEntity> Find(AppDbContext context, string id) =>
        context.Set<PromptEntity>().Where(e => e.Id == id);
}
