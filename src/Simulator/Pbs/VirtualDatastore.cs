using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Pbs;

/// <summary>A backup in a namespace. Its volume ID has the form <c>STORAGE:backup/TYPE/ID/TIME</c>.</summary>
internal sealed record VirtualSnapshot(string Namespace, VirtualStorageVolume Volume)
{
    public string Type => Volume.VolId.Split('/')[1];

    public string Id => Volume.VolId.Split('/')[2];
}

/// <summary>A Proxmox VE storage whose backups are stored in a namespace.</summary>
internal sealed record AttachedStorage(string Namespace, VirtualCluster Cluster, VirtualStorage Storage);

/// <summary>A datastore. It holds its own snapshots and shows those of the attached Proxmox VE storages.</summary>
internal sealed class VirtualDatastore(string name)
{
    private const long DefaultSize = 4L << 40;
    private const int DeduplicationFactor = 14;
    private readonly List<VirtualSnapshot> snapshots = [];

    public string Name => name;

    public SortedSet<string> Namespaces { get; } = new(StringComparer.Ordinal) { "" };

    public List<AttachedStorage> Attached { get; } = [];

    /// <summary>Why the datastore cannot be opened.</summary>
    public string? Error { get; set; }

    /// <summary>Why the file system cannot be read although the datastore is open, as with a stale NFS handle.</summary>
    public string? FileSystemError { get; set; }

    /// <summary>read-only, offline or null.</summary>
    public string? MaintenanceMode { get; set; }

    public string? MaintenanceMessage { get; set; }

    /// <summary>Null unless the datastore is removable.</summary>
    public bool? IsMounted { get; set; }

    public bool IsOnS3 { get; set; }

    /// <summary>The server's forecast. Null means that usage is flat.</summary>
    public DateTimeOffset? FullAt { get; set; }

    public string MountStatus =>
        IsMounted switch
        {
            true => "mounted",
            false => "notmounted",
            null => "nonremovable",
        };

    public string BackendType => IsOnS3 ? "s3" : "filesystem";

    /// <summary>Returns why the server refuses to open the datastore, or null.</summary>
    public string? GetOpenError(bool forWriting = false)
    {
        if (MaintenanceMode is "offline" || (forWriting && MaintenanceMode is not null))
        {
            return $"datastore '{name}' is unavailable: {MaintenanceMode} maintenance mode: {MaintenanceMessage}";
        }

        return IsMounted is false ? $"datastore '{name}' is not mounted" : Error;
    }

    public void AddNamespace(string path)
    {
        var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        Namespaces.UnionWith(parts.Select((_, index) => string.Join('/', parts[..(index + 1)])));
    }

    public void Add(string ns, string type, string id, DateTimeOffset time, long size, string? verification)
    {
        AddNamespace(ns);
        var timestamp = time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
        snapshots.Add(
            new(
                ns,
                new()
                {
                    VolId = $"{name}:backup/{type}/{id}/{timestamp}",
                    Content = "backup",
                    Format = $"pbs-{type}",
                    Size = size,
                    Used = size / DeduplicationFactor,
                    Created = time,
                    Verification = verification,
                }
            )
        );
    }

    public List<VirtualSnapshot> GetSnapshots()
    {
        var all = new List<VirtualSnapshot>(snapshots);
        foreach (var (ns, cluster, storage) in Attached)
        {
            using var scope = cluster.Enter();
            all.AddRange(storage.Volumes.Where(v => v.Content == "backup").Select(v => new VirtualSnapshot(ns, v)));
        }

        return all;
    }

    public void Remove(IReadOnlySet<VirtualStorageVolume> volumes)
    {
        snapshots.RemoveAll(snapshot => volumes.Contains(snapshot.Volume));
        foreach (var (_, cluster, storage) in Attached)
        {
            using var scope = cluster.Enter();
            storage.Volumes.Where(volumes.Contains).ToList().ForEach(storage.Remove);
        }
    }

    /// <summary>An attached storage reports the same usage as its datastore.</summary>
    public (long Total, long Used) GetUsage() =>
        Attached is [var (_, cluster, storage), ..]
            ? cluster.Read(c => (storage.TotalOn(""), storage.UsedOn("", c.Now)))
            : (DefaultSize, Math.Min(DefaultSize, snapshots.Sum(snapshot => snapshot.Volume.Used)));
}
