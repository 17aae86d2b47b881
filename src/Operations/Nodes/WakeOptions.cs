using System.ComponentModel.DataAnnotations;
using System.IO.Enumeration;
using Jarvis.Platform.Core;

namespace Jarvis.Operations.Nodes;

/// <summary>
/// Wake-on-LAN settings for nodes (<c>Wake:Nodes:0:…</c>). The first entry that matches a node applies. Without an
/// entry, the MAC address comes from Proxmox (Node → System → Options → MAC address for Wake on LAN).
/// </summary>
public sealed class WakeOptions
{
    internal const string Section = "Wake:Nodes:*";

    /// <summary>The cluster key. Empty for every cluster.</summary>
    [MaxLength(32)]
    public string Cluster { get; set; } = "";

    /// <summary>A node name, or a pattern in which * matches any characters.</summary>
    [Required, Pattern(@"^[A-Za-z0-9*\-]{1,63}$", ErrorMessage = "a node name, in which * matches any characters")]
    public string Node { get; set; } = "*";

    /// <summary>
    /// The node's MAC address, such as AA:BB:CC:DD:EE:FF. If empty, the address configured in Proxmox is used.
    /// </summary>
    [Pattern(
        "^([0-9A-Fa-f]{2}([:-][0-9A-Fa-f]{2}){5})?$",
        ErrorMessage = "six pairs of hex digits, such as AA:BB:CC:DD:EE:FF"
    )]
    public string Mac { get; set; } = "";

    /// <summary>
    /// The destination of the packet: every network of this machine by default, or one broadcast address, such as
    /// 192.168.1.255.
    /// </summary>
    [
        Required,
        Pattern(
            @"^(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])(\.(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])){3}$",
            ErrorMessage = "an IPv4 address"
        )
    ]
    public string Address { get; set; } = "255.255.255.255";

    /// <summary>The destination UDP port. Network cards accept the packet on any port.</summary>
    [Range(1, 65_535)]
    public int Port { get; set; } = 9;

    internal bool Matches(string cluster, string node) =>
        (Cluster.Length == 0 || Cluster == cluster)
        && FileSystemName.MatchesSimpleExpression(Node, node, ignoreCase: false);
}
