using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Keeps the summary of a conversation from a hosted model that took no part in it, unless an administrator has allowed
/// that model background work.
/// </summary>
internal sealed class MemoryPrivacyFilter(MemoryStore store, ProviderList providerList)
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
                withheld.UnionWith(await store.ListForeignSummariesAsync(userName, provider.Name, cancellationToken));
            }
        }

        return withheld;
    }
}
