using System.Collections.Immutable;
using System.Globalization;

namespace Jarvis.Simulator.Access;

/// <summary>Users, groups, roles, tokens and ACLs of the cluster (user.cfg); guarded by its own lock.</summary>
internal sealed class AccessControl
{
    private readonly Lock gate = new();
    private readonly SortedDictionary<string, VirtualAccount> accounts = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> groups = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, VirtualRole> roles = new(StringComparer.Ordinal);
    private ImmutableArray<Acl> acls = [];

    /// <param name="version">The Proxmox VE version, which decides the privileges that exist.</param>
    public AccessControl(string version)
    {
        MajorVersion = int.Parse(version.Split('.')[0], CultureInfo.InvariantCulture);
        AllPrivileges = Privileges.ForVersion(MajorVersion);
        foreach (var role in VirtualRole.BuiltIn(AllPrivileges))
        {
            roles[role.Id] = role;
        }

        accounts[Principal.Root] = new VirtualAccount(Principal.Root);
    }

    public int MajorVersion { get; }

    public Privileges AllPrivileges { get; }

    public ImmutableArray<Acl> Acls => acls;

    public IReadOnlyList<VirtualAccount> Accounts => Read(() => accounts.Values.ToArray());
    public IReadOnlyList<VirtualRole> Roles => Read(() => roles.Values.ToArray());
    public IReadOnlyList<KeyValuePair<string, string>> Groups => Read(() => groups.ToArray());

    public T Read<T>(Func<T> read)
    {
        lock (gate)
        {
            return read();
        }
    }

    public void Write(Action write)
    {
        lock (gate)
        {
            write();
        }
    }

    public VirtualAccount? Find(string user) => Read(() => accounts.GetValueOrDefault(user));

    public VirtualAccount Require(string user) => Find(user) ?? throw PveException.Failed($"no such user ('{user}')");

    public VirtualRole RequireRole(string id) =>
        Read(() => roles.GetValueOrDefault(id)) ?? throw PveException.Failed($"role '{id}' does not exist");

    public string RequireGroup(string id) =>
        Read(() => groups.ContainsKey(id)) ? id : throw PveException.Failed($"group '{id}' does not exist");

    /// <summary>Checks that a token named USER@REALM!ID exists.</summary>
    public string RequireToken(string name)
    {
        var principal = Principal.Parse(name);
        var account = Require(principal.User);
        return principal.TokenId is { } id && account.Tokens.ContainsKey(id)
            ? name
            : throw PveException.Failed($"no such token '{principal.TokenId}' for user '{account.Id}'");
    }

    public VirtualAccount Add(string user)
    {
        lock (gate)
        {
            return accounts.TryAdd(user, new VirtualAccount(user))
                ? accounts[user]
                : throw ConfigLockError($"create user failed: ", $"user '{user}' already exists");
        }
    }

    public void Remove(string user)
    {
        lock (gate)
        {
            _ = accounts.Remove(user)
                ? true
                : throw ConfigLockError("delete user failed: ", $"user '{user}' does not exist");
            acls = acls.RemoveAll(a =>
                a.Subject == user
                || (a.Kind == AclKind.Token && a.Subject.StartsWith(user + "!", StringComparison.Ordinal))
            );
        }
    }

    public void AddGroup(string id, string comment) =>
        Write(() =>
            _ = groups.TryAdd(id, comment)
                ? true
                : throw ConfigLockError("create group failed: ", $"group '{id}' already exists")
        );

    public void AddRole(string id, string[] privileges)
    {
        if (privileges.Except(AllPrivileges.Names, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw ConfigLockError("create role failed: ", $"invalid privilege '{unknown}'");
        }

        Write(() =>
            _ = roles.TryAdd(id, new VirtualRole(id, Privileges.From(privileges), false))
                ? true
                : throw ConfigLockError("create role failed: ", $"role '{id}' already exists")
        );
    }

    /// <summary>Replaces the privileges of a custom role, or adds to them.</summary>
    public void ModifyRole(string id, string[] privileges, bool append) =>
        Write(() =>
        {
            const string ErrorPrefix = "update role failed: ";
            var role = roles.GetValueOrDefault(id) ?? throw ConfigLockError(ErrorPrefix, $"role '{id}' does not exist");
            if (role.Special)
            {
                throw PveException.Failed($"auto-generated role '{id}' cannot be modified");
            }

            if (privileges.Except(AllPrivileges.Names, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
            {
                throw ConfigLockError(ErrorPrefix, $"invalid privilege '{unknown}'");
            }

            var existing = append ? role.Privileges : Privileges.None;
            roles[id] = role with { Privileges = existing | Privileges.From(privileges) };
        });

    public void RemoveToken(VirtualAccount owner, string id) =>
        Write(() =>
        {
            owner.Tokens.Remove(id);
            acls = acls.RemoveAll(a => a.Kind == AclKind.Token && a.Subject == $"{owner.Id}!{id}");
        });

    public void Grant(Acl acl) => Write(() => acls = acls.RemoveAll(a => IsSameEntry(a, acl)).Add(acl));

    public void RevokeAll(string path) => Write(() => acls = acls.RemoveAll(a => a.Path == path));

    public void Revoke(Acl acl) => Write(() => acls = acls.RemoveAll(a => IsSameEntry(a, acl)));

    private static bool IsSameEntry(Acl a, Acl b) =>
        a.Path == b.Path && a.Kind == b.Kind && a.Subject == b.Subject && a.Role == b.Role;

    private static PveException ConfigLockError(string prefix, string message) =>
        PveException.Failed($"{prefix}error during cfs-locked 'file-user_cfg' operation: {message}");
}
