using System.Text.RegularExpressions;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Operations.Upkeep;

/// <summary>An entry of a source file that points to one of Proxmox's own repositories.</summary>
internal sealed record RepositoryEntry(string Handle, string Path, int Index, bool IsEnabled);

/// <summary>A node's Proxmox repositories, by the handles of Proxmox's API. A mirror on another host is not among them.</summary>
internal sealed partial class NodeRepositories(AptRepositories response)
{
    public const string Enterprise = "enterprise";
    public const string NoSubscription = "no-subscription";

    public string Digest => response.Digest;

    public string? InvalidFile => response.Errors is [var first, ..] ? first.Path ?? "a source file" : null;

    public IReadOnlyList<RepositoryEntry> Entries { get; } =
    [
        .. from file in response.Files ?? []
        from entry in (file.Repositories ?? []).Index()
        let handle = FindHandle(entry.Item)
        where handle is not null
        select new RepositoryEntry(handle, file.Path, entry.Index, entry.Item.Enabled is true),
    ];

    public IEnumerable<string> Enabled =>
        Entries.Where(entry => entry.IsEnabled).Select(entry => entry.Handle).Distinct();

    public IEnumerable<string> Known =>
        (response.StandardRepositories ?? [])
            .Select(repository => repository.Handle)
            .Union(Entries.Select(entry => entry.Handle));

    /// <summary>Whether Proxmox has to add an entry, because none exists for the node's release.</summary>
    public bool NeedsEntry(string handle) =>
        response.StandardRepositories?.Any(repository => repository.Handle == handle && repository.Status is null)
            is true;

    private static string? FindHandle(AptSourceEntry entry)
    {
        if (entry is not { Uris: [var uri], Components: [var component] } || entry.Types?.Contains("deb") is not true)
        {
            return null;
        }

        return ProxmoxUri().Match(uri).Groups["product"].Value switch
        {
            "" => null,
            // The test repository was pvetest before Proxmox VE 9.
            "pve" => component.StartsWith("pve", StringComparison.Ordinal)
                ? component["pve".Length..].TrimStart('-')
                : null,
            var ceph => $"{ceph}-{(component is "main" ? NoSubscription : component)}",
        };
    }

    [GeneratedRegex(@"\Ahttps?://(?:enterprise|download)\.proxmox\.com/debian(?:/(?<product>pve|ceph-[a-z]+))/?\z")]
    private static partial Regex ProxmoxUri();
}
