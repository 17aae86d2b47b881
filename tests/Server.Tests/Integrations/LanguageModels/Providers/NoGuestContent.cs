using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

internal sealed class NoGuestContent : IGuestContentSource
{
    public Task<IReadOnlyList<GuestContent>> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    ) => Task.FromResult<IReadOnlyList<GuestContent>>([]);
}
