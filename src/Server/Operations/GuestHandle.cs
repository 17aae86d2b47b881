using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Operations;

/// <summary>A guest together with its cluster and API client.</summary>
internal sealed record GuestHandle(LiveCluster Cluster, GuestView Guest, ProxmoxClient Client)
{
    public Jarvis.Proxmox.GuestType Type => LookupService.GetApiGuestType(Guest);

    public int Vmid => Guest.Vmid;

    /// <summary>The HA resource ID, such as <c>vm:101</c>.</summary>
    public string Sid => $"{(Guest.Type is GuestType.Vm ? "vm" : "ct")}:{Guest.Vmid}";

    /// <summary>The name used in messages, such as <c>VM 101 (web) on pve1</c>.</summary>
    public string DisplayName => $"{ShortName} on {Guest.Node}";

    /// <summary>The name without the node, for messages that name a destination: <c>VM 101 (web)</c>.</summary>
    public string ShortName => $"{(Guest.Type is GuestType.Vm ? "VM" : "container")} {Guest.Vmid} ({Guest.Name})";
}
