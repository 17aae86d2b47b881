using System.ComponentModel.DataAnnotations;
using System.IO.Enumeration;

namespace Jarvis.Server.Tools;

/// <summary>How nodes are switched on over the network (<c>Wake:Nodes:0:…</c>); the first entry that fits a node counts. Without any,
/// the address of its network card is the one that Proxmox has (Node → System → Options → MAC address for Wake on LAN).</summary>
public sealed class WakeOptions
{
    internal const string Section = "Wake:Nodes:*";

    /// <summary>The key of the cluster; every cluster when empty.</summary>
    [MaxLength(32)]
    public string Cluster { get; set; } = "";

    /// <summary>A node's name, or a pattern for several: * stands for any characters.</summary>
    [
        Required,
        RegularExpression(
            @"^[A-Za-z0-9*\-]{1,63}$",
            ErrorMessage = "{0} must be a node's name, in which * stands for any characters."
        )
    ]
    public string Node { get; set; } = "*";

    /// <summary>The address of its network card, as AA:BB:CC:DD:EE:FF; the one that Proxmox has when empty.</summary>
    [RegularExpression(
        "^([0-9A-Fa-f]{2}([:-][0-9A-Fa-f]{2}){5})?$",
        ErrorMessage = "{0} must be six pairs of hex digits, as AA:BB:CC:DD:EE:FF."
    )]
    public string Mac { get; set; } = "";

    /// <summary>Where the packet goes to: every network of this machine, or the broadcast address of one, as 192.168.1.255.</summary>
    [
        Required,
        RegularExpression(
            @"^(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])(\.(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])){3}$",
            ErrorMessage = "{0} must be an IPv4 address."
        )
    ]
    public string Address { get; set; } = "255.255.255.255";

    /// <summary>The UDP port that it is sent to; cards hear it at any.</summary>
    [Range(1, 65_535)]
    public int Port { get; set; } = 9;

    internal bool Fits(string cluster, string node) =>
        (Cluster.Length == 0 || Cluster == cluster)
        && FileSystemName.MatchesSimpleExpression(Node, node, ignoreCase: false);
}
