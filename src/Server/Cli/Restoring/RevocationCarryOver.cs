using System.Data.Common;
using System.Text.Json;
using Jarvis.Maintenance.Watchers;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>
/// Keeps a restore from bringing back access that was revoked since the backup. It changes the unpacked backup in its own
/// format, so that the release that wrote it can still open it.
/// </summary>
internal sealed class RevocationCarryOver(DataFolder data, IConfiguration configuration)
{
    private const string Advice =
        "Accounts, passwords and keys that were revoked since the backup can work again. "
        + "Review Settings → Users, API keys, Connected apps and Wall displays.";

    /// <summary>The files of the emergency sign-in.</summary>
    private static readonly string[] SignInFiles = ["admin-password", EmergencySignInGuard.FileName];

    private readonly List<string> _changes = [];
    private readonly List<string> _warnings = [];
    private bool _hasRun;

    /// <exception cref="BackupException">The unpacked backup cannot be changed.</exception>
    public void Apply(DataFolder restored, DateTimeOffset backupTime)
    {
        if (!File.Exists(restored.File(AppDb.Name)))
        {
            return;
        }

        try
        {
            using var database = RawDatabase.OpenWritable(restored.File(AppDb.Name));
            if (database.HasTable("sessions"))
            {
                database.Run("DELETE FROM sessions");
            }

            // An earlier restore of an older backup has moved the later revocations aside.
            foreach (var folder in DataFolderRestore.ListReplacedSince(data, backupTime).Append(data))
            {
                if (Read(folder, restored, database) is { } replaced)
                {
                    Apply(restored, database, replaced);
                }
            }

            _hasRun = true;
        }
        catch (Exception e) when (e is DbException or JsonException)
        {
            throw new BackupException($"cannot revoke access in the restored data: {e.Message}");
        }
    }

    public async Task ReportAsync(TextWriter output, TextWriter error)
    {
        if (!_hasRun)
        {
            await output.WriteLineAsync("Accounts, keys and sessions are as they were at the time of the backup.");
            return;
        }

        await output.WriteLineAsync("Ended all sessions.");
        if (_changes.Count > 0)
        {
            var lines = _changes.Distinct().Select(change => $"\n  {change}");
            await output.WriteLineAsync(
                $"Access that was revoked since the backup stays revoked:{string.Concat(lines)}"
            );
        }
        else if (_warnings.Count == 0)
        {
            await output.WriteLineAsync("No access was revoked since the backup.");
        }

        foreach (var warning in _warnings.Distinct())
        {
            await error.WriteLineAsync($"warning: {warning}");
        }
    }

    /// <summary>Returns null if the folder says nothing about the backup's accounts.</summary>
    private ReplacedData? Read(DataFolder folder, DataFolder restored, RawDatabase database)
    {
        ReplacedData replaced;
        try
        {
            replaced = new(folder, restored);
        }
        catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
        {
            _warnings.Add($"cannot read {Describe(folder)} ({e.Message.TrimEnd('.')}). {Advice}");
            return null;
        }

        if (replaced.IsSameInstallation(database))
        {
            return replaced;
        }

        if (folder == data)
        {
            _warnings.Add($"{Describe(folder)} belongs to another installation. {Advice}");
        }

        return null;
    }

    private string Describe(DataFolder folder) => folder == data ? "the previous data" : folder.Path;

    private void Apply(DataFolder restored, RawDatabase database, ReplacedData replaced)
    {
        var restoredSecrets = SecretsSetup.CreateProtector(configuration, restored.Path);
        var replacedSecrets = SecretsSetup.CreateProtector(configuration, replaced.Folder.Path);
        new AccountRevocations(database, replaced, _changes).Apply();
        new CredentialRevocations(database, replaced, _changes).Apply();
        new AutomationRevocations(database, replaced, _changes).Apply();
        TryCarryOver("watchers", () => RemoveWatchers(new(restoredSecrets), new(replacedSecrets), replaced));
        if (!replaced.IsNewer)
        {
            return;
        }

        new SignInRevocations(database, replaced, Reencrypt, _changes).Apply();
        TryCarryOver("approval passphrase", () => KeepCurrentPassphrase(restored, replaced.Folder));
        TryCarryOver("consents to read files", () => EndFileConsents(restored, replaced.Folder));
        TryCarryOver("emergency sign-in", () => KeepSignInFiles(restored, replaced.Folder));

        string Reencrypt(string purpose, string secret)
        {
            try
            {
                return restoredSecrets.IsLost(secret)
                    ? restoredSecrets.Protect(purpose, replacedSecrets.Unprotect(purpose, secret))
                    : secret;
            }
            catch (IOException)
            {
                // Only the server has the external key. The value stays readable unless the keys were rotated.
                return secret;
            }
        }
    }

    private void TryCarryOver(string subject, Action carryOver)
    {
        try
        {
            carryOver();
        }
        catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
        {
            _warnings.Add($"cannot compare the {subject} with the previous data, so the backup applies: {e.Message}");
        }
    }

    private void RemoveWatchers(WatcherStore restored, WatcherStore current, ReplacedData replaced)
    {
        var removed = restored
            .List()
            .Where(watcher => replaced.HasSeen(watcher.PairedAt.ToUnixTimeMilliseconds()))
            .Where(watcher => current.List().All(other => other.Id != watcher.Id))
            .ToList();
        if (removed.Count > 0)
        {
            restored.Update(all => all.Except(removed));
            _changes.Add($"Removed the watcher {DisplayFormat.List(removed.Select(watcher => watcher.Name))}.");
        }
    }

    private void KeepCurrentPassphrase(DataFolder restored, DataFolder replaced)
    {
        const string table = "keyword";
        using var current = RawDatabase.OpenReadOnly(replaced.File(DataFiles.Safety));
        using var database = RawDatabase.OpenWritable(restored.File(DataFiles.Safety));

        // A database that was lost and created again has no passphrase, although none was revoked.
        if (
            current.ReadTable(table) is [var passphrase]
            && !database.ReadTable(table).Exists(earlier => earlier.Matches(passphrase, "hash"))
        )
        {
            database.Copy(table, passphrase);
            _changes.Add("Kept the current approval passphrase.");
        }
    }

    private void EndFileConsents(DataFolder restored, DataFolder replaced)
    {
        const string table = "file_consents";
        using var current = RawDatabase.OpenReadOnly(replaced.File(DataFiles.Safety));
        using var database = RawDatabase.OpenWritable(restored.File(DataFiles.Safety));
        var kept = current.ReadTable(table);
        foreach (var consent in database.ReadTable(table))
        {
            if (!kept.Exists(other => other.Matches(consent, "recipient", "conversation", "until")))
            {
                database.Run(
                    $"DELETE FROM {table} WHERE recipient = $0 AND conversation = $1",
                    consent["recipient"],
                    consent["conversation"]
                );
                _changes.Add("Ended the revoked consents to read files.");
            }
        }
    }

    private static void KeepSignInFiles(DataFolder restored, DataFolder replaced)
    {
        foreach (var name in SignInFiles.Where(name => File.Exists(replaced.File(name))))
        {
            File.Copy(replaced.File(name), restored.File(name), overwrite: true);
        }
    }
}
