using System.Collections.Immutable;

namespace Jarvis.Simulator.Access;

/// <summary>The permissions of one principal, resolved per path from a snapshot of the ACLs.</summary>
internal sealed class EffectivePermissions(
    Principal principal,
    VirtualAccount account,
    VirtualApiToken? token,
    ImmutableArray<Acl> acls,
    Func<string, VirtualRole?> role,
    Func<string, string?> findPool,
    Privileges rootPrivileges
)
{
    private readonly Dictionary<string, Grants> grantsByPath = new(StringComparer.Ordinal);
    private readonly bool hasPerGuestAcls = acls.Any(a =>
        a.Path.StartsWith("/vms/", StringComparison.Ordinal) || a.Path.StartsWith("/pool/", StringComparison.Ordinal)
    );

    public Principal Principal => principal;

    /// <summary>The privileges on a path, and the subset that propagates to its sub-paths.</summary>
    public readonly record struct Grants(Privileges Own, Privileges Propagated);

    public bool Has(string path, Privileges required) => GetGrants(path).Own.HasAll(required);

    public bool HasAny(string path, Privileges required) => GetGrants(path).Own.HasAny(required);

    public bool HasAnyOnGuest(int vmid, Privileges privileges) =>
        hasPerGuestAcls
            ? HasAny(string.Create(null, $"/vms/{vmid}"), privileges)
            : GetGrants("/vms").Propagated.HasAny(privileges);

    public void Require(string path, params ReadOnlySpan<string> privileges)
    {
        foreach (var privilege in privileges)
        {
            if (!Has(path, Privileges.From(privilege)))
            {
                throw Denied(path, privilege);
            }
        }
    }

    public void RequireAny(string path, params ReadOnlySpan<string> privileges)
    {
        if (!HasAny(path, Privileges.From(privileges)))
        {
            throw Denied(path, string.Join("|", privileges));
        }
    }

    public static PveException Denied(string path, string privilege) =>
        new(403, $"Permission check failed ({path}, {privilege})");

    /// <summary>Proxmox names no privilege where a check has alternatives on several paths.</summary>
    public static PveException Denied() => new(403, "Permission check failed");

    public Grants GetGrants(string path)
    {
        if (grantsByPath.TryGetValue(path, out var grants))
        {
            return grants;
        }

        var user =
            principal.User == Principal.Root
                ? new Grants(rootPrivileges, rootPrivileges)
                : ResolveWithPool(path, AclKind.User, account.Id, account.Groups);
        if (token is { PrivilegeSeparated: true })
        {
            var own = ResolveWithPool(path, AclKind.Token, principal.Name, []);
            user = new Grants(user.Own & own.Own, user.Propagated & own.Propagated);
        }

        return grantsByPath[path] = user;
    }

    /// <summary>Returns the paths to include when listing the principal's permissions.</summary>
    public IEnumerable<string> GetRelevantPaths() =>
        acls.Select(a => a.Path)
            .Concat([
                "/",
                "/access",
                "/access/groups",
                "/access/realm",
                "/mapping",
                "/nodes",
                "/pool",
                "/sdn",
                "/storage",
                "/vms",
            ])
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);

    private Grants ResolveWithPool(string path, AclKind kind, string subject, IReadOnlyCollection<string> groups)
    {
        var direct = Resolve(path, kind, subject, groups);
        if (findPool(path) is not { } pool)
        {
            return direct;
        }

        var pooled = Resolve("/pool/" + pool, kind, subject, groups);
        return new Grants(direct.Own | pooled.Own, direct.Propagated | pooled.Propagated);
    }

    private Grants Resolve(string path, AclKind kind, string subject, IReadOnlyCollection<string> groups)
    {
        var own = Privileges.None;
        var propagated = Privileges.None;
        foreach (var (prefix, isFullPath) in GetPathPrefixes(path))
        {
            var entries = FindEntries(prefix, isFullPath, kind, subject);
            if (entries.Count == 0 && groups.Count > 0)
            {
                entries = [.. groups.SelectMany(g => FindEntries(prefix, isFullPath, AclKind.Group, g))];
            }

            if (entries.Count == 0)
            {
                continue;
            }

            own = Privileges.None;
            propagated = Privileges.None;
            if (entries.Any(a => a.Role == VirtualRole.NoAccess))
            {
                continue;
            }

            foreach (var acl in entries)
            {
                var granted = role(acl.Role)?.Privileges ?? Privileges.None;
                own |= granted;
                propagated |= acl.Propagate ? granted : Privileges.None;
            }
        }

        return new Grants(own, propagated);
    }

    private List<Acl> FindEntries(string prefix, bool isFullPath, AclKind kind, string subject)
    {
        var entries = new List<Acl>();
        foreach (var acl in acls)
        {
            if (acl.Kind == kind && (isFullPath || acl.Propagate) && acl.Path == prefix && acl.Subject == subject)
            {
                entries.Add(acl);
            }
        }

        return entries;
    }

    private static IEnumerable<(string Prefix, bool Final)> GetPathPrefixes(string path)
    {
        yield return ("/", path == "/");
        for (var slash = path.IndexOf('/', 1); slash > 0; slash = path.IndexOf('/', slash + 1))
        {
            yield return (path[..slash], false);
        }

        if (path != "/")
        {
            yield return (path, true);
        }
    }
}
