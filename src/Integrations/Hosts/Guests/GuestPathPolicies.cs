using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Lists the folders of a guest's Compose projects. They come from labels, and are untrusted.</summary>
internal interface IProjectFolderSource
{
    /// <summary>Returns the folders from the last discovery.</summary>
    IEnumerable<string> ListKnown(GuestHandle handle);

    /// <summary>Asks the guest. Returns no folders if it cannot be read.</summary>
    Task<IEnumerable<string>> DiscoverAsync(GuestHandle handle, CancellationToken cancellationToken);
}

/// <summary>Extends the path policy by the folders of one guest's Compose projects.</summary>
internal sealed class GuestPathPolicies(PathPolicy policy, IProjectFolderSource projects)
{
    /// <summary>Asks the guest only for a path outside all known folders, because discovery can be off or out of date.</summary>
    public async Task<PathPolicy> GetAsync(GuestHandle handle, string path, CancellationToken cancellationToken)
    {
        List<string> folders = [.. projects.ListKnown(handle)];
        var known = policy.WithProjectFolders(folders);
        if (known.CoversInGuest(path) || PathPolicy.IsSecretInGuest(path))
        {
            return known;
        }

        return policy.WithProjectFolders([.. folders, .. await projects.DiscoverAsync(handle, cancellationToken)]);
    }
}
