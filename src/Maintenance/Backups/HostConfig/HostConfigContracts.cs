using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>The configuration backups of a node.</summary>
/// <param name="Cluster">The cluster key.</param>
/// <param name="Node">The node name.</param>
/// <param name="CanBackUp">False if SSH is not set up for the node, or the node has left the cluster.</param>
/// <param name="Error">Why the latest attempt since the server started has failed.</param>
/// <param name="Versions">The stored versions, newest first.</param>
public sealed record HostConfigNode(
    string Cluster,
    string Node,
    bool CanBackUp,
    string? Error,
    IReadOnlyList<HostConfigVersion> Versions
);

/// <summary>A stored version of a node's configuration.</summary>
/// <param name="Id">The version's ID.</param>
/// <param name="Cluster">The cluster key.</param>
/// <param name="Node">The node name.</param>
/// <param name="CreatedAt">When this configuration was first read.</param>
/// <param name="CheckedAt">When this configuration was last read.</param>
/// <param name="CreatedBy">The administrator, or null for a daily backup.</param>
/// <param name="FileCount">The number of files.</param>
/// <param name="SizeBytes">The size of the compressed archive.</param>
public sealed record HostConfigVersion(
    long Id,
    string Cluster,
    string Node,
    DateTimeOffset CreatedAt,
    DateTimeOffset CheckedAt,
    string? CreatedBy,
    int FileCount,
    long SizeBytes
);

/// <summary>The result of a backup. If nothing has changed, <c>Version</c> is the existing version.</summary>
public sealed record HostConfigBackupResult(HostConfigVersion Version, bool Changed);

/// <summary>The differences between two versions.</summary>
/// <param name="Files">The first 200 changed files, ordered by path.</param>
/// <param name="Total">The number of changed files.</param>
/// <param name="ExcludedPaths">Up to 100 files that were left out of the newer version because they hold secrets.</param>
public sealed record HostConfigChanges(
    IReadOnlyList<HostConfigFileChange> Files,
    int Total,
    IReadOnlyList<string> ExcludedPaths
);

/// <summary>A changed file.</summary>
/// <param name="Path">The absolute path.</param>
/// <param name="Kind">How the file has changed.</param>
/// <param name="Permissions">The change of mode or owner, such as <c>644 0:0 → 600 0:0</c>, if there is one.</param>
/// <param name="Diff">Null for a binary file.</param>
public sealed record HostConfigFileChange(string Path, HostConfigChangeKind Kind, string? Permissions, TextDiff? Diff);

public enum HostConfigChangeKind
{
    Added,
    Removed,
    Modified,
}
