using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>What the users of an unprivileged container may do in a folder of the node. Its files can differ.</summary>
internal sealed record FolderAccess
{
    private const string None = "none";
    private const string Read = "read";
    private const string Write = "write";

    public required long Uid { get; init; }

    public required long Gid { get; init; }

    /// <summary>In octal.</summary>
    public required string Mode { get; init; }

    /// <summary>The owner as the container sees it. Null if the ID is not mapped.</summary>
    public long? ContainerUid { get; init; }

    /// <summary>The ID that the container's root has on the node.</summary>
    public required long RootUid { get; init; }

    /// <summary><c>none</c>, <c>read</c> or <c>write</c>.</summary>
    public required string RootAccess { get; init; }

    /// <summary>The access of a user who is neither the owner nor in the folder's group.</summary>
    public required string OtherAccess { get; init; }

    /// <summary>The number of file systems that are mounted below the folder.</summary>
    public int Submounts { get; init; }

    public IReadOnlyList<Change> ListRows(string node, bool isReadOnly)
    {
        var owner = ContainerUid is { } uid ? Format($"user {uid}") : "nobody";
        return
        [
            new("Folder's owner", null, Format($"{Uid}:{Gid} on {node} (mode {Mode}), {owner} in the container")),
            new("Access for the container's root", null, Describe(RootAccess, isReadOnly)),
            new("Access for its other users", null, Describe(OtherAccess, isReadOnly)),
        ];
    }

    public IEnumerable<PlanWarning> ListWarnings(string node, string path, bool isReadOnly)
    {
        var quoted = ShellWords.Quote(path);
        var mapping = Format($"The container's user IDs start at {RootUid} on {node}.");
        if (RootAccess is None || (OtherAccess is None && ContainerUid is null or 0))
        {
            var users = RootAccess is None ? "The container" : "An app that does not run as root";
            yield return $"{users} cannot read {path}. {mapping} "
                + $"To let every user read it, run `chmod -R o+rX {quoted}` on {node}.";
        }
        else if (RootAccess is Read && !isReadOnly)
        {
            yield return $"The container can read {path}, but can change only files whose permissions allow it. {mapping} "
                + Format($"To give it to the container's root, run `chown -R {RootUid}:{RootUid} {quoted}` on {node}.");
        }

        if (!isReadOnly && RootAccess is Write)
        {
            yield return $"The container can change and delete files in {path}, wherever their permissions allow it.";
        }

        if (Submounts > 0)
        {
            yield return $"File systems that are mounted below {path}, such as ZFS datasets, appear empty in the "
                + "container. Add a bind mount for each.";
        }
    }

    private static string Describe(string access, bool isReadOnly) =>
        access switch
        {
            Write when !isReadOnly => "read and write",
            Write or Read => "read only",
            _ => None,
        };

    private static string Format(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
