namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Counts the resizes of one guest's boot disk. Proxmox reports the configured size of a stopped container, but the
/// smaller size of the file system of a running one, so only sizes of the same kind are compared.
/// </summary>
internal sealed class DiskSizeTracker
{
    /// <summary>The size of a ZFS file system varies slightly with its metadata.</summary>
    private const long FileSystemTolerance = 64L << 20;

    private long? _configuredSize;
    private long? _fileSystemSize;

    public int Resizes { get; private set; }

    public void Update(GuestType type, string? status, long? size)
    {
        if (size is not { } current)
        {
            return;
        }

        var isFileSystem = type is GuestType.Container && status is "running";
        var previous = isFileSystem ? _fileSystemSize : _configuredSize;

        // Proxmox cannot shrink a disk. A file system gets smaller when its ZFS pool fills up.
        if (isFileSystem && current < previous)
        {
            return;
        }

        if (previous is { } known && Math.Abs(current - known) > (isFileSystem ? FileSystemTolerance : 0))
        {
            Resizes++;
            // The other size is now outdated, and would report the same resize again.
            _configuredSize = null;
            _fileSystemSize = null;
        }

        if (isFileSystem)
        {
            _fileSystemSize = current;
        }
        else
        {
            _configuredSize = current;
        }
    }
}
