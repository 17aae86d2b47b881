using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Deletes the file consents of deleted conversations, and of models that have left the configuration or have a new address
/// there.
/// </summary>
internal sealed class FileConsentCleanupWorker(
    SafetyKernel kernel,
    Documents<ModelSettings> models,
    ProviderList providerList,
    ConversationStore conversations,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "file consent cleanup")
{
    protected override TimeSpan Period => TimeSpan.FromDays(1);

    protected override TimeSpan FirstDelay => TimeSpan.FromMinutes(1);

    /// <summary>Deletes the consents of all models but these.</summary>
    public static void KeepOnly(FileConsents consents, IEnumerable<ModelProvider> providers)
    {
        var ids = providers.Select(provider => provider.FileRecipient?.Id).ToHashSet(StringComparer.Ordinal);
        consents.DeleteWhere(
            (recipient, _) =>
                recipient.StartsWith(FileRecipient.ModelPrefix, StringComparison.Ordinal) && !ids.Contains(recipient)
        );
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        // Throws if the database cannot be read, in which case the list of providers would be incomplete.
        await models.ListAsync(cancellationToken);
        KeepOnly(kernel.FileConsents, await providerList.GetAllAsync(cancellationToken));
        foreach (var id in kernel.FileConsents.ListConversations())
        {
            if (await conversations.GetOwnerAsync(id, cancellationToken) is null)
            {
                kernel.FileConsents.DeleteWhere((_, conversation) => conversation == id);
            }
        }
    }
}
