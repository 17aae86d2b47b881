using System.Text.Json;
using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Api;

/// <summary>Sign-in, permissions, roles and ACLs.</summary>
internal static class AccessApi
{
    private static readonly (string Group, string Path, string Prefix)[] Capabilities =
    [
        ("vms", "/vms", "VM."),
        ("storage", "/storage", "Datastore."),
        ("nodes", "/nodes", "Sys."),
        ("dc", "/", "Sys."),
        ("access", "/access", "User."),
        ("sdn", "/sdn", "SDN."),
        ("mapping", "/mapping", "Mapping."),
    ];

    public static void Probe(ApiCall call, Utf8JsonWriter json) { }

    public static void Login(ApiCall call, Utf8JsonWriter json)
    {
        var user = call.GetRequired("username");
        user = user.Contains('@', StringComparison.Ordinal) ? user : $"{user}@{call.GetOptional("realm") ?? "pam"}";
        var account = call.Context.Authenticator.Login(user, call.GetRequired("password"));
        var permissions = call.Context.Authenticator.GetPermissions(new Principal(account.Id))!;
        json.WriteStartObject();
        json.WriteString("username"u8, account.Id);
        json.WriteString("ticket"u8, call.Context.Tickets.Issue(account.Id));
        json.WriteString("CSRFPreventionToken"u8, call.Context.Tickets.IssueCsrf(account.Id));
        if (call.Cluster.Nodes.Count > 1)
        {
            json.WriteString("clustername"u8, call.Cluster.Name);
        }

        json.WriteStartObject("cap"u8);
        foreach (var (group, path, prefix) in Capabilities)
        {
            json.WriteStartObject(group);
            foreach (
                var name in permissions
                    .GetGrants(path)
                    .Own.Names.Where(n => n.StartsWith(prefix, StringComparison.Ordinal) || n == "Permissions.Modify")
            )
            {
                json.WriteNumber(name, 1);
            }

            json.WriteEndObject();
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void CheckConsole(ApiCall call, Utf8JsonWriter json)
    {
        if (
            !call.Context.Tickets.VerifyConsole(
                call.GetRequired("vncticket"),
                call.GetRequired("authid"),
                call.GetRequired("path")
            )
        )
        {
            throw new PveException(401, "invalid PVEVNC ticket");
        }
    }

    public static void ChangePassword(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var user = call.GetRequired("userid");
        if (call.Permissions.Principal.User != user && call.Permissions.Principal.User != Principal.Root)
        {
            call.Permissions.Require("/access/groups", "User.Modify");
        }

        var password = call.GetRequired("password");
        if (password.Length < 8)
        {
            throw PveException.InvalidParameter("password", "value must be at least 8 characters long");
        }

        var account = call.Context.Access.Require(user);
        account.Password = new SecretHash(password);
    }

    public static void Permissions(ApiCall call, Utf8JsonWriter json)
    {
        var principalName = call.GetOptional("userid") ?? call.User;
        if (principalName != call.User && Principal.Parse(principalName).User != call.Permissions.Principal.User)
        {
            call.Permissions.Require("/access", "Sys.Audit");
        }

        var permissions = call.Context.Authenticator.GetPermissions(Principal.Parse(principalName))
            ?? throw PveException.InvalidParameter("userid", $"no such user or token: '{principalName}'");
        json.WriteStartObject();
        foreach (
            var path in call.GetOptional("path") is { } requestedPath ? [requestedPath] : permissions.GetRelevantPaths()
        )
        {
            var grants = permissions.GetGrants(path);
            if (grants.Own.IsEmpty)
            {
                continue;
            }

            json.WriteStartObject(path);
            foreach (var name in grants.Own.Names)
            {
                json.WriteNumber(name, grants.Propagated.HasAll(Privileges.From(name)) ? 1 : 0);
            }

            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    public static void Domains(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray<(string Realm, string Comment)>(
            [("pam", "Linux PAM standard authentication"), ("pve", "Proxmox VE authentication server")],
            domain =>
            {
                json.WriteString("realm"u8, domain.Realm);
                json.WriteString("type"u8, domain.Realm);
                json.WriteString("comment"u8, domain.Comment);
            }
        );

    public static void Roles(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(call.Context.Access.Roles, role =>
        {
            json.WriteString("roleid"u8, role.Id);
            json.WriteString("privs"u8, string.Join(',', role.Privileges.Names));
            json.WriteFlag("special"u8, role.Special);
        });

    public static void ReadRole(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        foreach (var name in call.Context.Access.RequireRole(call.Path["roleid"]).Privileges.Names)
        {
            json.WriteNumber(name, 1);
        }

        json.WriteEndObject();
    }

    public static void AddRole(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Context.Access.AddRole(call.GetRequired("roleid"), call.GetList("privs"));
    }

    public static void ListAcl(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(
            call.Context.Access.Acls.Where(a => call.Permissions.Has(a.Path, Privileges.From("Permissions.Modify"))),
            acl =>
            {
                json.WriteString("path"u8, acl.Path);
                json.WriteString("roleid"u8, acl.Role);
                json.WriteString("type"u8, acl.Kind.ToString().ToLowerInvariant());
                json.WriteString("ugid"u8, acl.Subject);
                json.WriteFlag("propagate"u8, acl.Propagate);
            }
        );

    public static void UpdateAcl(ApiCall call, Utf8JsonWriter json)
    {
        var path = call.GetRequired("path");
        path = path.Length > 1 ? path.TrimEnd('/') : path;
        if (!path.StartsWith('/'))
        {
            throw PveException.InvalidParameter("path", $"invalid ACL path '{path}'");
        }

        call.Permissions.Require(path, "Permissions.Modify");
        call.Cluster.Quorum.Require(call.LocalNode);
        var access = call.Context.Access;
        var users = call.GetList("users").Select(u => (AclKind.User, access.Require(u).Id));
        var groups = call.GetList("groups").Select(g => (AclKind.Group, access.RequireGroup(g)));
        var tokens = call.GetList("tokens").Select(t => (AclKind.Token, access.RequireToken(t)));
        foreach (var (kind, subject) in users.Concat(groups).Concat(tokens).ToArray())
        {
            foreach (var role in call.GetList("roles"))
            {
                var acl = new Acl(path, kind, subject, access.RequireRole(role).Id, call.GetFlag("propagate", true));
                if (call.GetFlag("delete"))
                {
                    access.Revoke(acl);
                }
                else
                {
                    access.Grant(acl);
                }
            }
        }
    }
}
