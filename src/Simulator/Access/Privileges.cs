using System.Numerics;

namespace Jarvis.Simulator.Access;

/// <summary>A bit set of privileges, with the names used by Proxmox VE 7 to 9.</summary>
internal readonly record struct Privileges(ulong Bits)
{
    private static readonly string[] KnownNames =
    [
        "Datastore.Allocate",
        "Datastore.AllocateSpace",
        "Datastore.AllocateTemplate",
        "Datastore.Audit",
        "Group.Allocate",
        "Mapping.Audit",
        "Mapping.Modify",
        "Mapping.Use",
        "Permissions.Modify",
        "Pool.Allocate",
        "Pool.Audit",
        "Realm.Allocate",
        "Realm.AllocateUser",
        "SDN.Allocate",
        "SDN.Audit",
        "SDN.Use",
        "Sys.AccessNetwork",
        "Sys.Audit",
        "Sys.Console",
        "Sys.Incoming",
        "Sys.Modify",
        "Sys.PowerMgmt",
        "Sys.Syslog",
        "User.Modify",
        "VM.Allocate",
        "VM.Audit",
        "VM.Backup",
        "VM.Clone",
        "VM.Config.CDROM",
        "VM.Config.CPU",
        "VM.Config.Cloudinit",
        "VM.Config.Disk",
        "VM.Config.HWType",
        "VM.Config.Memory",
        "VM.Config.Network",
        "VM.Config.Options",
        "VM.Console",
        "VM.GuestAgent.Audit",
        "VM.GuestAgent.FileRead",
        "VM.GuestAgent.FileSystemMgmt",
        "VM.GuestAgent.FileWrite",
        "VM.GuestAgent.Unrestricted",
        "VM.Migrate",
        "VM.Monitor",
        "VM.PowerMgmt",
        "VM.Replicate",
        "VM.Snapshot",
        "VM.Snapshot.Rollback",
    ];

    public static Privileges None => default;
    public bool IsEmpty => Bits == 0;

    public IEnumerable<string> Names
    {
        get
        {
            for (var remaining = Bits; remaining != 0; remaining &= remaining - 1)
            {
                yield return KnownNames[BitOperations.TrailingZeroCount(remaining)];
            }
        }
    }

    public static Privileges From(params ReadOnlySpan<string> names)
    {
        var bits = 0UL;
        foreach (var name in names)
        {
            var index = Array.IndexOf(KnownNames, name);
            bits |=
                index >= 0 ? 1UL << index : throw PveException.InvalidParameter("privs", $"invalid privilege '{name}'");
        }

        return new(bits);
    }

    /// <summary>All privileges that exist in a major version of Proxmox VE.</summary>
    public static Privileges ForVersion(int major) =>
        Where(name =>
            name.Split('.') switch
            {
                ["VM", "Monitor"] => major < 9,
                ["VM", "GuestAgent" or "Replicate", ..] => major >= 9,
                ["Mapping", _] or ["Sys", "AccessNetwork"] => major >= 8,
                _ => true,
            }
        );

    public static Privileges Where(Func<string, bool> predicate) => From([.. KnownNames.Where(predicate)]);

    public bool HasAny(Privileges required) => (Bits & required.Bits) != 0;

    public bool HasAll(Privileges required) => (Bits & required.Bits) == required.Bits;

    public static Privileges operator |(Privileges a, Privileges b) => new(a.Bits | b.Bits);

    public static Privileges operator &(Privileges a, Privileges b) => new(a.Bits & b.Bits);
}
