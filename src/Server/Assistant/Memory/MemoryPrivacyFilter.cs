using Jarvis.Server.Assistant.Conversations;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>
/// Keeps the summary of a conversation from a hosted model that took no part in it, unless an administrator has allowed
/// that model background work.
/// </summary>
internal sealed class MemoryPrivacyFilter(AppDb db, ProviderList providerList)
{
    /// <summary>Returns the IDs of the user's memories that at least one of the providers must not read.</summary>
    public async Task<HashSet<long>> GetWithheldIdsAsync(
        string userName,
        IEnumerable<string?> readers,
        CancellationToken cancellationToken
    )
    {
        HashSet<long> withheld = [];
        foreach (var provider in await providerList.GetAllAsync(cancellationToken))
        {
            if (!provider.AllowsBackground && readers.Contains(provider.Name))
            {
                withheld.UnionWith(await ListForeignSummariesAsync(userName, provider.Name, cancellationToken));
            }
        }

        return withheld;
    }

    private Task<List<long>> ListForeignSummariesAsync(
        string userName,
        string provider,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
                context
                    .Set<MemoryEntity>()
                    .Where(memory => memory.UserName == userName && memory.Tier == MemoryTier.Conversation)
                    .Where(memory =>
                        !context
                            .Set<ChatLineEntity>()
                            .Any(line => line.ConversationId == memory.ReplacementKey && line.Provider == provider)
                    )
                    .Select(memory => memory.Id)
                    .ToList(),
            cancellationToken
        );
}
