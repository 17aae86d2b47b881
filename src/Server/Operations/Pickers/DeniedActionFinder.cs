using Jarvis.Server.Clusters.Privileges;
using Permissions = System.Collections.Generic.IReadOnlyDictionary<
    string,
    System.Collections.Generic.IReadOnlyDictionary<string, bool>
>;

namespace Jarvis.Server.Operations.Pickers;

/// <summary>Compares the requirements of tools with the permissions of the API token.</summary>
internal static class DeniedActionFinder
{
    public static DeniedActions Find(
        IEnumerable<ActionRequirements> actions,
        Permissions permissions,
        string tokenId
    ) => new([.. actions.Select(action => Check(action, permissions, tokenId)).OfType<DeniedAction>()]);

    private static DeniedAction? Check(ActionRequirements action, Permissions permissions, string tokenId)
    {
        var missing = action
            .All.Where(requirement => !IsMet(requirement, permissions))
            .SelectMany(requirement => requirement.AnyOf.Select(p => new MissingPrivilege(p, requirement.Path)))
            .ToList();
        if (missing.Count == 0)
        {
            return null;
        }

        var privileges = missing.ConvertAll(m => m.Privilege);
        var lacks = missing
            .GroupBy(m => m.Path, m => m.Privilege, StringComparer.Ordinal)
            .Select(group => $"{string.Join(", ", group)} on {group.Key}");
        var managed = PrivilegeCatalog.GetManagePrivileges();
        var riskyRoles = privileges
            .Where(p => p == "Sys.Modify" || !managed.Contains(p, StringComparer.Ordinal))
            .Select(PrivilegeCatalog.FindOptionalRole)
            .OfType<OptionalRole>()
            .ToList();
        return new(
            action.Tool,
            missing,
            $"The API token {tokenId} lacks {string.Join("; ", lacks)}."
                + string.Concat(riskyRoles.Select(role => $" {role.Risk}")),
            privileges.Count == 1 && riskyRoles is [var only]
                ? only.GetRepairCommands(tokenId)
                : PveumCommands.RepairRole($"Jarvis-{action.Tool}", privileges, tokenId)
        );
    }

    private static bool IsMet(PrivilegeRequirement requirement, Permissions permissions) =>
        requirement.AnyOf.Any(privilege =>
            PermissionEvaluator.HasPrivilege(permissions, requirement.Path, privilege)
            || (requirement.AnywhereBelow && HasBelow(permissions, requirement.Path, privilege))
        ) || (requirement.Alternative is { } alternative && IsMet(alternative, permissions));

    private static bool HasBelow(Permissions permissions, string path, string privilege) =>
        permissions.Any(p => p.Key.StartsWith($"{path}/", StringComparison.Ordinal) && p.Value.ContainsKey(privilege));
}
