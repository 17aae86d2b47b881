namespace Jarvis.Assistant.Investigation;

/// <summary>
/// <c>Vmid</c> selects a guest, together with the reboots and package upgrades of its node. <c>Node</c> selects a node,
/// together with the migrations and configuration changes of its guests.
/// </summary>
internal sealed record ChangeQuery(
    string Cluster,
    DateTimeOffset Since,
    DateTimeOffset Until,
    int? Vmid = null,
    string? Node = null,
    int Limit = 100
);
