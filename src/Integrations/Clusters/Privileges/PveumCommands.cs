using static Jarvis.Platform.Core.ShellWords;

namespace Jarvis.Integrations.Clusters;

/// <summary>Builds <c>pveum</c> command lines that are safe to paste into a POSIX shell.</summary>
internal static class PveumCommands
{
    public const string AuditorRole = "PVEAuditor";

    public static IReadOnlyList<string> CreateToken(string tokenId)
    {
        var user = Quote(GetUser(tokenId));
        var name = Quote(tokenId[(tokenId.LastIndexOf('!') + 1)..]);
        return [$"pveum user add {user} --comment Jarvis", $"pveum user token add {user} {name} --privsep 1"];
    }

    /// <summary>
    /// Grants roles to the token and to its user, because a token with privilege separation has only what both have. A permission
    /// on a deeper path than <c>/</c> replaces the inherited roles there, so its roles must include those privileges.
    /// </summary>
    public static string Grant(string roles, string tokenId, string path = "/") =>
        $"pveum acl modify {Quote(path)} --roles {Quote(roles)} --users {Quote(GetUser(tokenId))} --tokens {Quote(tokenId)}";

    /// <summary>Creates a role and grants it.</summary>
    public static IReadOnlyList<string> GrantNewRole(
        string role,
        IReadOnlyList<string> privileges,
        string tokenId,
        string path = "/"
    )
    {
        List<string> commands =
        [
            $"pveum role add {Quote(role)} --privs {Quote(string.Join(' ', privileges))}",
            Grant(role, tokenId, path),
        ];
        if (privileges.Contains("Sys.Modify", StringComparer.Ordinal))
        {
            // Sys.Modify on /access would let the token add any privilege to its own role.
            commands.Add($"pveum acl modify /access --roles {AuditorRole} --tokens {Quote(tokenId)}");
        }

        return commands;
    }

    /// <summary>
    /// Like <see cref="GrantNewRole"/>, for a role that may already exist with fewer privileges. In that case the first command
    /// fails and the second adds them.
    /// </summary>
    public static IReadOnlyList<string> RepairRole(
        string role,
        IReadOnlyList<string> privileges,
        string tokenId,
        string path = "/"
    )
    {
        List<string> commands = [.. GrantNewRole(role, privileges, tokenId, path)];
        commands.Insert(1, $"pveum role modify {Quote(role)} --privs {Quote(string.Join(' ', privileges))} --append 1");
        return commands;
    }

    /// <summary>Whether the token belongs to the user that the setup creates, who needs no other roles.</summary>
    public static bool IsOwnUser(string tokenId) => GetUser(tokenId) == GetUser(PrivilegeCatalog.TokenId);

    public static string ListTokens(string tokenId) => $"pveum user token list {Quote(GetUser(tokenId))}";

    /// <summary>Joins commands so that later ones still run if a role already exists.</summary>
    public static string JoinLine(IEnumerable<string> commands) => string.Join(" ; ", commands);

    // A user name may itself contain '!'.
    private static string GetUser(string tokenId) =>
        tokenId.LastIndexOf('!') is > 0 and var separator ? tokenId[..separator] : tokenId;
}
