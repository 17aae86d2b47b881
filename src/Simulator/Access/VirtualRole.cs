namespace Jarvis.Simulator.Access;

/// <summary>A named set of privileges; the built-in ones cannot be changed.</summary>
internal sealed record VirtualRole(string Id, Privileges Privileges, bool Special)
{
    public const string NoAccess = "NoAccess";
    public const string Administrator = "Administrator";

    private static readonly string[] RootOnly =
    [
        "Sys.PowerMgmt",
        "Sys.Modify",
        "Sys.Incoming",
        "Sys.AccessNetwork",
        "Realm.Allocate",
        "Permissions.Modify",
    ];

    private static readonly string[] VmUser =
    [
        "VM.Audit",
        "VM.GuestAgent.Audit",
        "VM.Backup",
        "VM.Config.CDROM",
        "VM.Config.Cloudinit",
        "VM.Console",
        "VM.PowerMgmt",
    ];

    private static readonly VirtualRole[] AllVersions = [.. CreateBuiltInRoles()];

    /// <param name="existing">The privileges of the simulated version.</param>
    public static IEnumerable<VirtualRole> BuiltIn(Privileges existing) =>
        AllVersions
            .Select(role => role with { Privileges = role.Privileges & existing })
            .Where(role => role.Id == NoAccess || !role.Privileges.IsEmpty);

    private static IEnumerable<VirtualRole> CreateBuiltInRoles()
    {
        yield return CreateBuiltIn(Administrator, _ => true);
        yield return new(NoAccess, Privileges.None, true);
        yield return CreateBuiltIn("PVEAdmin", p => !RootOnly.Contains(p));
        yield return CreateBuiltIn("PVEAuditor", p => p.EndsWith(".Audit", StringComparison.Ordinal));
        yield return CreateBuiltIn("PVEDatastoreAdmin", p => p.StartsWith("Datastore.", StringComparison.Ordinal));
        yield return CreateBuiltIn("PVEDatastoreUser", p => p is "Datastore.AllocateSpace" or "Datastore.Audit");
        yield return CreateBuiltIn("PVEMappingAdmin", p => p.StartsWith("Mapping.", StringComparison.Ordinal));
        yield return CreateBuiltIn("PVEMappingAuditor", p => p == "Mapping.Audit");
        yield return CreateBuiltIn("PVEMappingUser", p => p is "Mapping.Audit" or "Mapping.Use");
        yield return CreateBuiltIn("PVEPoolAdmin", p => p.StartsWith("Pool.", StringComparison.Ordinal));
        yield return CreateBuiltIn("PVEPoolUser", p => p == "Pool.Audit");
        yield return CreateBuiltIn("PVESDNAdmin", p => p.StartsWith("SDN.", StringComparison.Ordinal));
        yield return CreateBuiltIn("PVESDNUser", p => p is "SDN.Audit" or "SDN.Use");
        yield return CreateBuiltIn("PVESysAdmin", p => p is "Sys.Audit" or "Sys.Console" or "Sys.Syslog");
        yield return CreateBuiltIn("PVETemplateUser", p => p is "VM.Audit" or "VM.Clone");
        yield return CreateBuiltIn("PVEUserAdmin", p => p is "Group.Allocate" or "Realm.AllocateUser" or "User.Modify");
        yield return CreateBuiltIn("PVEVMAdmin", p => p.StartsWith("VM.", StringComparison.Ordinal));
        yield return CreateBuiltIn("PVEVMUser", VmUser.Contains);
    }

    private static VirtualRole CreateBuiltIn(string id, Func<string, bool> predicate) =>
        new(id, Privileges.Where(predicate), true);
}
