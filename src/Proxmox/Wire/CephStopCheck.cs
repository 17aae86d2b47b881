namespace Jarvis.Proxmox.Wire;

/// <summary><c>GET /nodes/{node}/ceph/cmd-safety</c>: Ceph's own ok-to-stop verdict.</summary>
public sealed record CephStopCheck
{
    public bool? Safe { get; init; }

    /// <summary>Ceph's explanation, if it gave one.</summary>
    public string? Status { get; init; }
}
