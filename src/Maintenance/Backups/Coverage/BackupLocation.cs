using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>The namespace on a Proxmox Backup Server that a Proxmox VE storage points at.</summary>
internal sealed record BackupLocation(string Server, int Port, string? Fingerprint, string Datastore, string Namespace)
{
    /// <summary>Returns the locations of the PBS storages, by storage name.</summary>
    public static Dictionary<string, BackupLocation> FromStorages(IReadOnlyDictionary<string, StorageConfig> storages)
    {
        Dictionary<string, BackupLocation> locations = [];
        foreach (var (name, storage) in storages)
        {
            if (FromStorage(storage) is { } location)
            {
                locations[name] = location;
            }
        }

        return locations;
    }

    /// <summary>Returns the names of the storages whose server is marked as sometimes powered off.</summary>
    public static List<string> FindSometimesOff(
        IReadOnlyDictionary<string, BackupLocation> locations,
        IReadOnlyList<PbsServerState> servers
    ) =>
        [
            .. locations
                .Where(entry => entry.Value.FindServer(servers) is { MayBeOffline: true })
                .Select(entry => entry.Key),
        ];

    public PbsServerState? FindServer(IEnumerable<PbsServerState> servers) =>
        servers.FirstOrDefault(server => server.Matches(Server, Port, Fingerprint));

    /// <summary>Returns null for other types of storage.</summary>
    private static BackupLocation? FromStorage(StorageConfig storage) =>
        storage is { Type: "pbs", Server: { } server, Datastore: { } datastore }
            ? new(
                server,
                storage.Port ?? PbsServerState.DefaultPort,
                storage.Fingerprint,
                datastore,
                storage.Namespace ?? ""
            )
            : null;

    /// <summary>Pinned certificates decide, because one server can have several addresses, and sites reuse addresses.</summary>
    public bool IsSameAs(BackupLocation other) =>
        Datastore == other.Datastore
        && Namespace == other.Namespace
        && (
            Fingerprint is not null && other.Fingerprint is not null
                ? Fingerprint.Equals(other.Fingerprint, StringComparison.OrdinalIgnoreCase)
                : Server.Equals(other.Server, StringComparison.OrdinalIgnoreCase) && Port == other.Port
        );
}
