namespace Jarvis.Integrations.Clusters;

/// <summary>The checks that code must recognize.</summary>
internal enum CheckKind
{
    Other,

    /// <summary>All checks of a node that is not online.</summary>
    Node,
    OrphanedDisks,
    ZfsPool,
    Smart,
}

/// <summary>Identifies a check of one target.</summary>
/// <param name="Text">What is checked, such as <c>ZFS pools</c>. Only for display.</param>
/// <param name="Kind">The kind of the check.</param>
/// <param name="Subject">The pool or disk, if the target has one check for each.</param>
internal sealed record CheckName(string Text, CheckKind Kind = CheckKind.Other, string? Subject = null)
{
    public static CheckName Node { get; } = new("node checks", CheckKind.Node);

    public static CheckName OrphanedDisks { get; } = new("orphaned disks", CheckKind.OrphanedDisks);

    public static implicit operator CheckName(string text) => new(text);

    public static CheckName ForZfsPool(string pool) => new($"ZFS pool {pool}", CheckKind.ZfsPool, pool);

    public static CheckName ForSmart(string device) => new($"SMART data of {device}", CheckKind.Smart, device);
}
