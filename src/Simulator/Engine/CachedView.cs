namespace Jarvis.Simulator.Engine;

/// <summary>A guest's status as pvestatd last reported it. The metrics are empty if there is no report.</summary>
internal readonly record struct VirtualGuestRow(
    VirtualGuest Guest,
    string Node,
    string Status,
    bool HasData,
    VirtualGuestSample Sample,
    string? Lock
)
{
    // pvestatd reports these too, so the list shows a configuration change only in the next cycle.
    public string Name { get; } = Guest.Name;
    public bool Template { get; } = Guest.Template;
    public int Cpus { get; } = Guest.Cpus;
    public long MaxMemory { get; } = Guest.MaxMemory;
    public long MaxDisk { get; } = Guest.ReportedDiskSize;
}

internal readonly record struct VirtualNodeRow(VirtualNode Node, string Status, NodeSample? Sample);

internal readonly record struct VirtualStorageRow(
    VirtualStorage Storage,
    string Node,
    bool Available,
    long Total,
    long Used
);

/// <summary>The data behind /cluster/resources and /nodes: the state at the last ten-second status update.</summary>
internal sealed record CachedView(
    DateTimeOffset At,
    IReadOnlyList<VirtualNodeRow> Nodes,
    IReadOnlyList<VirtualGuestRow> Guests,
    IReadOnlyList<VirtualStorageRow> Storages
);
