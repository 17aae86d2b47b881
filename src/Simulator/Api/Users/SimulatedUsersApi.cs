using System.Text.Json;
using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Api;

/// <summary>Users and groups.</summary>
internal static class SimulatedUsersApi
{
    private static readonly Privileges UserAudit = Privileges.From("User.Modify", "Sys.Audit");

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var canListAll = call.Permissions.HasAny("/access/groups", UserAudit);
        var users = call.Context.Access.Accounts.Where(a => canListAll || a.Id == call.Permissions.Principal.User);
        if (call.Arguments.ContainsKey("enabled"))
        {
            users = users.Where(a => a.Enabled == call.GetFlag("enabled"));
        }

        json.WriteObjectArray(users, account =>
        {
            json.WriteString("userid"u8, account.Id);
            json.WriteString("realm-type"u8, account.Realm);
            WriteProperties(account, json);
            if (call.GetFlag("full"))
            {
                json.WriteString("groups"u8, string.Join(',', account.Groups));
                json.WritePropertyName("tokens"u8);
                json.WriteObjectArray(account.Tokens.Values, token => TokensApi.Write(token, json));
            }
        });
    }

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var account = call.Context.Access.Require(call.Path["userid"]);
        json.WriteStartObject();
        WriteProperties(account, json);
        json.WriteStringArray("groups"u8, account.Groups);
        json.WriteStartObject("tokens"u8);
        foreach (var token in account.Tokens.Values)
        {
            json.WriteStartObject(token.Id);
            TokensApi.WriteProperties(token, json);
            json.WriteEndObject();
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var id = call.GetRequired("userid");
        if (ParameterFormats.Check("userid", id) is { } error)
        {
            throw PveException.InvalidParameter("userid", error);
        }

        if (!id.EndsWith("@pam", StringComparison.Ordinal) && !id.EndsWith("@pve", StringComparison.Ordinal))
        {
            throw PveException.InvalidParameter("userid", $"domain '{id[(id.LastIndexOf('@') + 1)..]}' does not exist");
        }

        var groups = call.GetList("groups").Select(call.Context.Access.RequireGroup).ToArray();
        var account = call.Context.Access.Add(id);
        if (call.GetOptional("password") is { } password)
        {
            account.Password = new SecretHash(password);
        }

        Apply(call, account);
        account.Groups.UnionWith(groups);
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var account = call.Context.Access.Require(call.Path["userid"]);
        Apply(call, account);
        if (call.Arguments.ContainsKey("groups"))
        {
            var groups = call.GetList("groups").Select(call.Context.Access.RequireGroup).ToArray();
            if (!call.GetFlag("append"))
            {
                account.Groups.Clear();
            }

            account.Groups.UnionWith(groups);
        }
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Context.Access.Remove(call.Path["userid"]);
    }

    public static void Groups(ApiCall call, Utf8JsonWriter json)
    {
        var canListAll = call.Permissions.HasAny(
            "/access/groups",
            Privileges.From("User.Modify", "Sys.Audit", "Group.Allocate")
        );
        json.WriteObjectArray(call.Context.Access.Groups.Where(_ => canListAll), group =>
        {
            json.WriteString("groupid"u8, group.Key);
            json.WriteOptionalString("comment"u8, group.Value);
            json.WriteString("users"u8, string.Join(',', Members(call, group.Key)));
        });
    }

    public static void ReadGroup(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.Context.Access.RequireGroup(call.Path["groupid"]);
        json.WriteStartObject();
        json.WriteOptionalString("comment"u8, call.Context.Access.Groups.First(g => g.Key == id).Value);
        json.WriteStringArray("members"u8, Members(call, id));
        json.WriteEndObject();
    }

    public static void AddGroup(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Context.Access.AddGroup(call.GetRequired("groupid"), call.GetOptional("comment") ?? "");
    }

    private static IEnumerable<string> Members(ApiCall call, string group) =>
        call.Context.Access.Accounts.Where(a => a.Groups.Contains(group)).Select(a => a.Id);

    private static void Apply(ApiCall call, VirtualAccount account)
    {
        account.Enabled = call.GetFlag("enable", account.Enabled);
        account.Expire = call.GetInt("expire") ?? account.Expire;
        account.Comment = call.GetOptional("comment") ?? account.Comment;
        account.Email = call.GetOptional("email") ?? account.Email;
        account.FirstName = call.GetOptional("firstname") ?? account.FirstName;
        account.LastName = call.GetOptional("lastname") ?? account.LastName;
    }

    private static void WriteProperties(VirtualAccount account, Utf8JsonWriter json)
    {
        json.WriteFlag("enable"u8, account.Enabled);
        json.WriteNumber("expire"u8, account.Expire);
        json.WriteOptionalString("comment"u8, account.Comment);
        json.WriteOptionalString("email"u8, account.Email);
        json.WriteOptionalString("firstname"u8, account.FirstName);
        json.WriteOptionalString("lastname"u8, account.LastName);
    }
}
