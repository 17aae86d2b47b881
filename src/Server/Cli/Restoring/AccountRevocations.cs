using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Server.Cli;

/// <summary>Deletes and lowers the restored accounts as in the replaced folder.</summary>
internal sealed class AccountRevocations(RawDatabase restored, ReplacedData replaced, List<string> changes)
{
    private const string Accounts = "accounts";

    private static readonly (string Table, string Column)[] PersonalData =
    [
        ("chats", "person"),
        ("memories", "person"),
        ("documents", "owner"),
        // Before format 6.
        ("standing_requests", "user_name"),
    ];

    public void Apply()
    {
        var hadAdmin = restored.ReadTable(Accounts).Exists(IsLocalAdmin);
        foreach (var account in restored.ReadTable(Accounts))
        {
            var name = account.GetText("name");
            var current = replaced.Find(Accounts, account, "name", "created_at");
            if (current is null)
            {
                if (replaced.HasSeen(account.GetNumber("created_at")))
                {
                    Delete(name);
                    changes.Add($"Deleted the account {name}.");
                }
            }
            else if (current["scope"] is not null && !restored.HasColumn(Accounts, "scope"))
            {
                Delete(name);
                changes.Add($"Deleted the account {name}, because the backup is too old to hold its scope.");
            }
            else
            {
                KeepNewerPassword(name, account, current);
                KeepLowerRole(name, account, current);
                KeepNarrowerScope(name, account, current);
            }
        }

        if (hadAdmin && !restored.ReadTable(Accounts).Exists(IsLocalAdmin))
        {
            KeepCurrentAdmins();
        }
    }

    private static bool IsLocalAdmin(RawRow account) =>
        GetRole(account) is AccountRole.Admin && account.GetText("password_hash").Length > 0;

    private static AccountRole GetRole(RawRow account) =>
        Enum.TryParse<AccountRole>(account.GetText("role"), ignoreCase: true, out var role) ? role : AccountRole.Viewer;

    private void Delete(string name)
    {
        // Sessions, keys, apps and second factors follow by their foreign keys.
        restored.Run("DELETE FROM accounts WHERE name = $0", name);
        foreach (var (table, column) in PersonalData.Where(data => restored.HasColumn(data.Table, data.Column)))
        {
            restored.Run($"DELETE FROM {table} WHERE {column} = $0", name);
        }

        PauseSchedules(name);
    }

    private void KeepNewerPassword(string name, RawRow account, RawRow current)
    {
        var isNewer = replaced.IsNewer || current.GetNumber("password_at") > account.GetNumber("password_at");
        if (isNewer && !current.Matches(account, "password_hash"))
        {
            restored.Run(
                "UPDATE accounts SET password_hash = $1, password_at = $2 WHERE name = $0",
                name,
                current["password_hash"],
                current["password_at"]
            );
            changes.Add($"Kept the current password of {name}.");
        }
    }

    private void KeepLowerRole(string name, RawRow account, RawRow current)
    {
        var role = GetRole(current);
        if (AccessChange.LosesRights(GetRole(account), role))
        {
            restored.Run("UPDATE accounts SET role = $1 WHERE name = $0", name, current["role"]);
            changes.Add($"Changed the role of {name} to {Policies.ForRole(role)}.");
            if (role < AccountRole.Operator)
            {
                PauseSchedules(name);
            }
        }
    }

    private void KeepNarrowerScope(string name, RawRow account, RawRow current)
    {
        var scope = AccessScope.FromJson(account["scope"] as string);
        var narrowed = AccessScope.Intersect(scope, AccessScope.FromJson(current["scope"] as string));
        if (narrowed is not null && narrowed != scope)
        {
            restored.Run("UPDATE accounts SET scope = $1 WHERE name = $0", name, narrowed.ToJson());
            changes.Add($"Narrowed the scope of {name} ({narrowed}).");
        }
    }

    private void PauseSchedules(string name)
    {
        var active = RawSchedules
            .Read(restored)
            .FindAll(schedule =>
                schedule["next_run_at"] is not null && RawSchedules.IsCreatorOrApprover(schedule, name)
            );
        active.ForEach(schedule => RawSchedules.Pause(restored, schedule));
        if (active.Count > 0)
        {
            changes.Add($"Paused the schedules of {name}.");
        }
    }

    private void KeepCurrentAdmins()
    {
        foreach (var admin in replaced.GetRows(Accounts).Where(IsLocalAdmin))
        {
            var name = admin.GetText("name");
            if (restored.Run("UPDATE accounts SET role = $1 WHERE name = $0", name, admin["role"]) == 0)
            {
                restored.Copy(Accounts, admin);
            }
            else if (restored.HasColumn(Accounts, "scope"))
            {
                restored.Run("UPDATE accounts SET scope = NULL WHERE name = $0", name);
            }

            changes.Add($"Kept the administrator {name}, because no other would remain.");
        }
    }
}
