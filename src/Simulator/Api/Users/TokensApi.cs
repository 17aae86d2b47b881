using System.Text.Json;
using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Api;

/// <summary>A user's API tokens. The secret is returned only when it is generated.</summary>
internal static class TokensApi
{
    public static void List(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(GetOwner(call).Tokens.Values, token => Write(token, json));

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        WriteProperties(Find(call), json);
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        RequireTicketForOthers(call);
        var owner = GetOwner(call);
        var id = call.Path["tokenid"];
        if (ParameterFormats.Check("tokenid", id) is { } error)
        {
            throw PveException.InvalidParameter("tokenid", error);
        }

        if (owner.Tokens.ContainsKey(id))
        {
            throw PveException.InvalidParameter("tokenid", "Token already exists.");
        }

        var value = Guid.NewGuid().ToString();
        var token = new VirtualApiToken(id, new SecretHash(value))
        {
            PrivilegeSeparated = call.GetFlag("privsep", true),
            Expire = call.GetInt("expire") ?? owner.Expire,
            Comment = call.GetOptional("comment"),
        };
        call.Context.Access.Write(() => owner.Tokens.Add(id, token));
        WriteCreatedToken(json, owner, token, value);
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        RequireTicketForOthers(call);
        var token = Find(call);
        token.PrivilegeSeparated = call.GetFlag("privsep", token.PrivilegeSeparated);
        token.Expire = call.GetInt("expire") ?? token.Expire;
        token.Comment = call.GetList("delete").Contains("comment")
            ? null
            : call.GetOptional("comment") ?? token.Comment;
        if (call.GetFlag("regenerate"))
        {
            var value = Guid.NewGuid().ToString();
            token.Secret = new SecretHash(value);
            WriteCreatedToken(json, GetOwner(call), token, value);
            return;
        }

        json.WriteStartObject();
        WriteProperties(token, json);
        json.WriteEndObject();
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        RequireTicketForOthers(call);
        call.Context.Access.RemoveToken(GetOwner(call), Find(call).Id);
    }

    public static void Write(VirtualApiToken token, Utf8JsonWriter json)
    {
        json.WriteString("tokenid"u8, token.Id);
        WriteProperties(token, json);
    }

    public static void WriteProperties(VirtualApiToken token, Utf8JsonWriter json)
    {
        json.WriteFlag("privsep"u8, token.PrivilegeSeparated);
        json.WriteNumber("expire"u8, token.Expire);
        json.WriteOptionalString("comment"u8, token.Comment);
    }

    private static VirtualAccount GetOwner(ApiCall call) => call.Context.Access.Require(call.Path["userid"]);

    private static VirtualApiToken Find(ApiCall call) =>
        call.Context.Access.Read(() => GetOwner(call).Tokens.GetValueOrDefault(call.Path["tokenid"]))
        ?? throw PveException.Failed($"no such token '{call.Path["tokenid"]}' for user '{call.Path["userid"]}'");

    private static void RequireTicketForOthers(ApiCall call)
    {
        if (call.Permissions.Principal.IsToken && call.Permissions.Principal.User != call.Path["userid"])
        {
            throw new PveException(403, "Permission check failed (need proper ticket to change tokens of other users)");
        }
    }

    private static void WriteCreatedToken(
        Utf8JsonWriter json,
        VirtualAccount owner,
        VirtualApiToken token,
        string value
    )
    {
        json.WriteStartObject();
        json.WriteString("full-tokenid"u8, $"{owner.Id}!{token.Id}");
        json.WriteStartObject("info"u8);
        WriteProperties(token, json);
        json.WriteEndObject();
        json.WriteString("value"u8, value);
        json.WriteEndObject();
    }
}
