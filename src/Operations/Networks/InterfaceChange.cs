using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace Jarvis.Operations.Networks;

public enum NewInterfaceType
{
    Bridge,
    Bond,
    Vlan,
}

/// <summary>The change of one interface of a node. A setting that is left out stays, and an empty one is removed.</summary>
public sealed record InterfaceChange(
    [Description("e.g. vmbr0, bond0, eno1, or vmbr0.20 for VLAN 20 on vmbr0"), Length(2, 15)] string Name,
    [Description("Creates the interface. Leave out to edit it.")] NewInterfaceType? Create = null,
    [Description("Removes the bridge, bond or VLAN")] bool Remove = false,
    [Description("A bridge's ports or a bond's slaves, e.g. \"eno1 eno2\""), MaxLength(500)] string? Ports = null,
    bool? VlanAware = null,
    [Description("The VLANs of a VLAN-aware bridge, e.g. \"10 20-29\". Default: 2-4094"), MaxLength(500)]
        string? VlanIds = null,
    [Description("e.g. active-backup or 802.3ad (LACP)"), MaxLength(20)] string? BondMode = null,
    [Description("The preferred slave in the mode active-backup"), MaxLength(15)] string? BondPrimary = null,
    [Description("layer2, layer2+3 or layer3+4"), MaxLength(20)] string? HashPolicy = null,
    [Description("The interface below a VLAN, unless its name says so"), MaxLength(15)] string? VlanDevice = null,
    [Description("The tag of a VLAN, unless its name says so"), Range(1, 4094)] int? VlanTag = null,
    [Description("e.g. 192.168.1.10/24"), MaxLength(50)] string? Address = null,
    [MaxLength(50)] string? Gateway = null,
    [Description("e.g. fd00::10/64"), MaxLength(50)] string? Address6 = null,
    [MaxLength(50)] string? Gateway6 = null,
    [Description("1280 to 65520, or 0 for the default"), Range(0, 65520)] int? Mtu = null,
    [Description("Default for a new interface: true")] bool? Autostart = null,
    [MaxLength(1000)] string? Comment = null
);
