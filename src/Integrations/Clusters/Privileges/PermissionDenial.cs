using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Explains why Proxmox refused the API token, and how to grant what is missing.</summary>
/// <param name="Message">Complete sentences. They quote the commands.</param>
/// <param name="Commands">To run as root on a node; empty if no privilege would help or Proxmox named none.</param>
internal sealed partial record PermissionDenial(string Message, IReadOnlyList<string> Commands)
{
    private const string UnnamedDenial = "Permission check failed";

    /// <summary>The message for all targets of one kind, with <c>/vms</c> in place of <c>/vms/100</c>, or null.</summary>
    public string? GeneralMessage { get; private init; }

    /// <summary>Returns null if the request failed for a reason other than permissions.</summary>
    public static PermissionDenial? FromRequest(ProxmoxException failure, string tokenId)
    {
        var reason = failure.Reason ?? "";
        if (FromText(reason, tokenId, isRead: failure.Method == "GET") is { } denial)
        {
            return denial;
        }

        if (failure.Kind is not ProxmoxFailure.Forbidden || reason != UnnamedDenial)
        {
            return null;
        }

        // Proxmox names no privilege where several paths could satisfy a check.
        return (failure.Method, failure.Path?.Split('?')[0].Split('/')) switch
        {
            ("POST", ["", "nodes", _, "qemu" or "lxc"] or [.., "clone"]) => ForPrivileges(
                tokenId,
                "/vms",
                ["VM.Allocate"]
            ),
            ("GET", ["", "nodes", _, "disks", ..]) => ForPrivileges(tokenId, "/", ["Sys.Audit"]),
            _ => new(
                $"Proxmox refused {failure.Method} {failure.Path} for the API token {tokenId} without naming "
                    + $"a privilege ({reason}). See docs/guide/privileges.md for the privileges that Jarvis needs.",
                []
            ),
        };
    }

    /// <summary>Returns null if the task did not fail on permissions.</summary>
    public static PermissionDenial? FromTask(TaskResult task, string tokenId)
    {
        // A backup job ends with "job errors" and has the cause in its log.
        var cause = task.LastLogLines.Prepend(task.ExitStatus).FirstOrDefault(line => MissingPrivilege().IsMatch(line));
        return FromText(cause ?? task.ExitStatus, tokenId, isRead: false);
    }

    /// <summary>Proxmox omits backups from a listing instead of refusing it.</summary>
    public static PermissionDenial ForHiddenBackups(string tokenId, string storagePath = "/storage") =>
        Create(
            $"The API token {tokenId} cannot list backups: "
                + $"it needs Datastore.AllocateSpace on {storagePath} and VM.Backup on /vms. "
                + $"{PrivilegeCatalog.Backups.Risk}",
            PrivilegeCatalog.Backups.GetRepairCommands(tokenId)
        );

    /// <param name="tokenId">The token that was refused.</param>
    /// <param name="path">The permission path that Proxmox checked.</param>
    /// <param name="anyOf">Privileges of which one is needed.</param>
    /// <param name="isRead">Whether the refused request only reads, so that the user may not expect to grant write access.</param>
    public static PermissionDenial ForPrivileges(
        string tokenId,
        string path,
        IReadOnlyList<string> anyOf,
        bool isRead = false
    )
    {
        var generalPath = path.Split('/') is ["", "vms" or "nodes" or "storage", _] parts ? $"/{parts[1]}" : path;
        return Describe(tokenId, path, anyOf, isRead) with
        {
            GeneralMessage = Describe(tokenId, generalPath, anyOf, isRead).Message,
        };
    }

    public ApiError ToApiError() =>
        new(StatusCodes.Status403Forbidden, "PROXMOX_FORBIDDEN", Message, Commands) { GeneralDetail = GeneralMessage };

    private static PermissionDenial Describe(string tokenId, string path, IReadOnlyList<string> anyOf, bool isRead)
    {
        string Lacks(string privileges) => $"The API token {tokenId} lacks {privileges} on {path}.";

        if (anyOf.FirstOrDefault(p => p.EndsWith(".Audit", StringComparison.Ordinal)) is { } audit)
        {
            return Create(Lacks(audit), [PveumCommands.Grant(PveumCommands.AuditorRole, tokenId)]);
        }

        var managed = PrivilegeCatalog.GetManagePrivileges();
        if (anyOf.Count > 1 && anyOf.All(IsConfigPrivilege))
        {
            // Any of these passes the first check of a configuration change, but each setting then needs its own.
            return Create(
                Lacks("VM.Config.*"),
                PveumCommands.RepairRole("Jarvis-VM.Config", [.. managed.Where(IsConfigPrivilege)], tokenId)
            );
        }

        var privilege = anyOf.FirstOrDefault(p => managed.Contains(p, StringComparer.Ordinal)) ?? anyOf[0];
        var isSurprising = isRead || privilege == "Sys.Modify" || !managed.Contains(privilege, StringComparer.Ordinal);
        if (isSurprising && PrivilegeCatalog.FindOptionalRole(privilege) is { } role)
        {
            return Create($"{Lacks(privilege)} {role.Risk}", role.GetRepairCommands(tokenId));
        }

        return Create(Lacks(privilege), PveumCommands.RepairRole($"Jarvis-{privilege}", [privilege], tokenId));
    }

    private static PermissionDenial? FromText(string text, string tokenId, bool isRead)
    {
        if (MissingPrivilege().Match(text) is { Success: true } match)
        {
            var privileges = match.Groups["privilege"].Captures.Select(capture => capture.Value).ToList();
            return ForPrivileges(tokenId, match.Groups["path"].Value, privileges, isRead);
        }

        return RootOnly().IsMatch(text)
            ? new($"An API token cannot do this ({text.Trim()}). Sign in to Proxmox as root@pam to do it.", [])
            : null;
    }

    private static PermissionDenial Create(string problem, IReadOnlyList<string> commands) =>
        new(
            $"{problem} To grant access on the whole cluster, run this as root on a node: "
                + $"`{PveumCommands.JoinLine(commands)}`",
            commands
        );

    private static bool IsConfigPrivilege(string privilege) =>
        privilege.StartsWith("VM.Config.", StringComparison.Ordinal);

    // Task logs can quote a guest, so privileges over users and permissions are never suggested.
    [GeneratedRegex(
        @"Permission check failed \((?<path>/[A-Za-z0-9/._-]{0,200}), "
            + @"(?:(?<privilege>(?:VM|Sys|Datastore|SDN|Mapping|Pool)(?:\.[A-Za-z]{1,30}){1,2})\|?){1,16}\)"
    )]
    private static partial Regex MissingPrivilege();

    [GeneratedRegex(
        @"user != root@pam|only (?:allowed|possible) for root|only root(?:@pam)? (?:can|may)|not available with API token",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex RootOnly();
}
