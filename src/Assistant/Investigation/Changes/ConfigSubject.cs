using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>The values are stored in the database.</summary>
internal enum ConfigKind
{
    Guest = 0,
    Network = 1,
    Storage = 2,
    Packages = 3,

    /// <summary>A node's boot. It has a time and, once it is classified, a summary.</summary>
    Boot = 4,

    /// <summary>A change that a tool has reported. Its name is the VMID of its guest, or empty.</summary>
    Setting = 5,
}

/// <summary>A configuration whose versions are kept. One Proxmox call reads it.</summary>
/// <param name="Kind">The kind of configuration.</param>
/// <param name="Name">A VMID or a node name. Empty for the storage configuration, which is cluster-wide.</param>
internal readonly record struct ConfigSubject(ConfigKind Kind, string Name)
{
    public static ConfigSubject Storage => new(ConfigKind.Storage, "");

    public int? Vmid => Kind is ConfigKind.Guest ? int.Parse(Name, CultureInfo.InvariantCulture) : null;

    public static ConfigSubject ForGuest(int vmid) =>
        new(ConfigKind.Guest, vmid.ToString(CultureInfo.InvariantCulture));

    public string Describe(ClusterSnapshot cluster) =>
        Kind switch
        {
            ConfigKind.Guest => $"configuration of {ResourceRef.Guest(Vmid!.Value).Describe(cluster)}",
            ConfigKind.Network => $"network configuration of {Name}",
            ConfigKind.Packages => $"package versions of {Name}",
            ConfigKind.Boot => $"boot time of {Name}",
            _ => "storage configuration",
        };
}
