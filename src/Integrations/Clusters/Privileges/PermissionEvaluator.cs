namespace Jarvis.Integrations.Clusters;

/// <summary>Evaluates a token's permissions from <c>/access/permissions</c> (path → privilege → propagates).</summary>
internal static class PermissionEvaluator
{
    private static readonly string[] MonitoringPrivileges = ["Sys.Audit", "VM.Audit", "Datastore.Audit"];

    public static AccessView Evaluate(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string tokenId
    )
    {
        bool HasOnAnyPath(string privilege) => permissions.Values.Any(p => p.ContainsKey(privilege));
        bool HasOnAllPaths(string privilege) =>
            permissions.TryGetValue("/", out var root) && root.TryGetValue(privilege, out var propagates) && propagates;

        var missing = MonitoringPrivileges.Where(p => !HasOnAllPaths(p) && !HasOnSubtree(permissions, p)).ToArray();
        return new(
            CanSeeNodes: HasOnAnyPath("Sys.Audit"),
            CanSeeGuests: HasOnAnyPath("VM.Audit"),
            CanSeeStorage: HasOnAnyPath("Datastore.Audit"),
            Missing: missing,
            FixCommands: missing.Length == 0 ? [] : [PveumCommands.Grant(PveumCommands.AuditorRole, tokenId)]
        );
    }

    /// <summary>Whether the token has a privilege on a path, directly or by propagation.</summary>
    public static bool HasPrivilege(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string path,
        string privilege
    )
    {
        if (permissions.TryGetValue(path, out var direct))
        {
            return direct.ContainsKey(privilege);
        }

        for (var parent = path; parent.Length > 1; )
        {
            parent = parent.LastIndexOf('/') is > 0 and var separator ? parent[..separator] : "/";
            // The nearest listed ancestor decides, because its entry includes inherited privileges.
            if (permissions.TryGetValue(parent, out var granted))
            {
                return granted.TryGetValue(privilege, out var propagates) && propagates;
            }
        }

        return false;
    }

    /// <summary>Whether Proxmox lists the backups that a storage has of the guests below a permission path.</summary>
    public static bool CanListBackups(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string storage,
        string guests = "/vms"
    ) =>
        HasPrivilege(permissions, $"/storage/{storage}", "Datastore.Allocate")
        || (
            HasPrivilege(permissions, $"/storage/{storage}", "Datastore.AllocateSpace")
            && HasPrivilege(permissions, guests, "VM.Backup")
        );

    /// <summary>
    /// Whether a privilege is granted on the whole subtree that it applies to, even if it does not propagate from the
    /// root.
    /// </summary>
    private static bool HasOnSubtree(
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>> permissions,
        string privilege
    )
    {
        var tree = privilege switch
        {
            "VM.Audit" => "/vms",
            "Sys.Audit" => "/nodes",
            _ => "/storage",
        };
        var onTree =
            permissions.TryGetValue(tree, out var granted)
            && granted.TryGetValue(privilege, out var propagates)
            && propagates;
        // Quorum and membership queries require the privilege on the root path itself.
        return onTree
            && (privilege != "Sys.Audit" || permissions.TryGetValue("/", out var root) && root.ContainsKey(privilege));
    }
}
