using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>A guest together with its cluster and API client.</summary>
internal sealed record GuestHandle(LiveCluster Cluster, GuestView Guest, ProxmoxClient Client)
{
    public ApiGuestType Type => Guest.GetApiType();

    public int Vmid => Guest.Vmid;

    /// <summary>Null for a handle that background work uses once.</summary>
    public GuestPin? Pin { get; init; }

    /// <summary>The HA resource ID, such as <c>vm:101</c>.</summary>
    public string Sid => $"{(Guest.Type is GuestType.Vm ? "vm" : "ct")}:{Guest.Vmid}";

    /// <summary>The name used in messages, such as <c>web (101) on pve1</c>.</summary>
    public string DisplayName => $"{Guest.DisplayName} on {Guest.Node}";

    /// <summary>Returns the identity of the guest with this configuration, which differs for a later guest with the VMID.</summary>
    public string GetIdentity(GuestConfig config) => Cluster.Ledger.GetIdentity(Vmid, config.Settings);
}
