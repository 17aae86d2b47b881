using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Tests.LanguageModels.Providers;

internal sealed class NoGuestContent : IGuestContentSource
{
    public Task<IReadOnlyList<GuestContent>> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    ) => Task.FromResult<IReadOnlyList<GuestContent>>([]);
}
