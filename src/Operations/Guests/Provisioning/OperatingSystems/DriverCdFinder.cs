using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Operations.Guests;

/// <summary>Finds the VirtIO drivers for Windows among a node's ISO images.</summary>
internal static partial class DriverCdFinder
{
    /// <summary>Returns the volume ID with the highest version, or null. Storages that do not respond are skipped.</summary>
    public static async Task<string?> FindAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        var listings = await Task.WhenAll(
            NodeStorages
                .GetAvailable(cluster, node, "iso")
                .Select(storage =>
                    OptionalPlanRead.TryAsync(
                        token => client.GetStorageContentNowAsync(node, storage.Name, "iso", token),
                        OptionalPlanRead.Timeout,
                        client.TimeoutClock,
                        cancellationToken
                    )
                )
        );
        var found = Sort(listings.SelectMany(listing => listing.Value ?? []).Select(volume => volume.VolId));
        return found is [var newest, ..] ? newest : null;
    }

    /// <summary>Returns the driver CDs among the volume IDs, highest version first.</summary>
    public static IReadOnlyList<string> Sort(IEnumerable<string> volumes) =>
        [.. volumes.Where(OperatingSystemCatalog.IsDriverCd).OrderByDescending(GetVersion)];

    private static Version? GetVersion(string volume) =>
        Version.TryParse(VersionNumber().Match(Path.GetFileName(volume)).Value, out var version) ? version : null;

    [GeneratedRegex(@"[0-9]+(?:\.[0-9]+){1,3}")]
    private static partial Regex VersionNumber();
}
