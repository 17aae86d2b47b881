using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Home;

/// <summary>The cluster whose node looks for the residents' phones. It stays, because phones need a node.</summary>
internal sealed class HomeReferences(HomeSettingsStore store) : IReferenceSource<HomeSettings>
{
    private const string Effect = "It will detect no phones until you choose another node.";

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        var settings = await store.GetVersionedAsync(cancellationToken);
        return Read(settings.Value).Select(cluster => new Reference(cluster, "Presence detection", Effect));
    }

    public IEnumerable<ReferenceTarget> Read(HomeSettings request) =>
        ReferenceTarget.From(ReferenceKind.Cluster, [request.Presence?.Cluster]);
}
