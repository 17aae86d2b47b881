using Jarvis.Proxmox.Wire;
using Jarvis.Server.Backups.Pbs;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>The namespace on a Proxmox Backup Server that a Proxmox VE storage points at.</summary>
internal sealed record BackupLocation(string Server, int Port, string? Fingerprint, string Datastore, string Namespace)
{
    /// <summary>Returns null for other types of storage.</summary>
    public static BackupLocation? FromStorage(StorageConfig storage) =>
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
