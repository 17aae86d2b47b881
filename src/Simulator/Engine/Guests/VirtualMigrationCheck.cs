namespace Jarvis.Simulator.Engine;

/// <summary><c>MissingStorages</c> has an entry for every other node; the entry is empty for a node that is allowed.</summary>
internal sealed record VirtualMigrationCheck(
    bool Running,
    IReadOnlyList<string> AllowedNodes,
    IReadOnlyDictionary<string, IReadOnlyList<string>> MissingStorages,
    IReadOnlyList<VirtualGuestDisk> LocalDisks
);
