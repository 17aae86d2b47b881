using System.Data.Common;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Checks that every stored secret is encrypted and can be decrypted, and where the key is.</summary>
internal static class SecretChecks
{
    private const UnixFileMode OtherAccess = UnixFileMode.OtherRead | UnixFileMode.OtherWrite;
    private static readonly CheckResult DatabaseNotChecked = new(
        CheckStatus.Warn,
        $"Secrets: those in {AppDb.Name} were not checked, because it cannot be read",
        "see docs/guide/data.md"
    );

    public static IEnumerable<CheckResult> Run(IConfiguration configuration, DataFolder data, bool running)
    {
        var protector = SecretsSetup.CreateProtector(configuration);
        if (CheckKey(protector, running) is { } keyProblem)
        {
            return [keyProblem];
        }

        var encrypted = SecretFileScanner.Scan(data.Path).FindAll(file => file.IsEncrypted);
        var rows = ReadRows(data);
        var unreadable = encrypted
            .Select(file => CheckReadable(() => protector.ReadFile(file.Path)))
            .Concat(rows?.Select(row => CheckRow(protector, row)) ?? [DatabaseNotChecked])
            .OfType<CheckResult>()
            .ToList();
        List<CheckResult?> results = [.. unreadable, CheckPlainText(configuration, data)];
        if (protector.LoadKeyring() is { } keyring)
        {
            var count = encrypted.Count + (rows?.Count ?? 0);
            var success = unreadable.Count == 0 ? DescribeEncryption(count, keyring.ExternalKeyId) : null;
            results.Add(CheckKeyInUse(protector) ?? success);
            results.Add(CheckKeyFileMode(protector));
            results.Add(keyring.ExternalKeyId is null ? null : CheckUpgradeBackups(data));
        }

        return results.OfType<CheckResult>();
    }

    private static CheckResult? CheckKey(SecretProtector protector, bool running)
    {
        if (protector.FindKeyProblem() is not { } problem)
        {
            return null;
        }

        // Only the service can see its systemd credential.
        return running && protector.ExternalKey is null && protector.GetStoredExternalKeyId() is not null
            ? new(
                CheckStatus.Warn,
                "Secrets: not checked, because this command does not have the server's external key",
                "run doctor with the key; see docs/guide/data.md"
            )
            : new(CheckStatus.Fail, $"Secrets: {problem}", "the server does not start without the right key");
    }

    private static CheckResult? CheckPlainText(IConfiguration configuration, DataFolder data)
    {
        var plainText = SecretMigration.FindPlainText(data, SecretsSetup.GetConfiguredFiles(configuration));
        return plainText.Count == 0
            ? null
            : new(
                CheckStatus.Warn,
                $"Secrets: not encrypted: {string.Join(", ", plainText.Select(file => file.Name))}",
                "restart the server; if this remains, its log gives the cause"
            );
    }

    private static CheckResult? CheckKeyInUse(SecretProtector protector) =>
        protector.HasNewExternalKey()
            ? new(
                CheckStatus.Warn,
                $"Secrets: the key from {protector.ExternalKey!.Source} is not in use yet",
                "restart the server"
            )
            : null;

    private static CheckResult DescribeEncryption(int count, string? externalKeyId)
    {
        var location = externalKeyId is null
            ? "with a key in the data folder (docs/guide/data.md shows how to move it out)"
            : $"with the external key {externalKeyId}";
        return new(CheckStatus.Ok, $"Secrets: {count} encrypted {location}");
    }

    private static CheckResult? CheckKeyFileMode(SecretProtector protector)
    {
        if (protector.ExternalKey is not { } key || OperatingSystem.IsWindows())
        {
            return null;
        }

        return (File.GetUnixFileMode(key.File) & OtherAccess) == 0
            ? null
            : new(CheckStatus.Warn, $"Secrets: other users can access {key.File}", $"chmod o= {key.File}");
    }

    private static CheckResult? CheckUpgradeBackups(DataFolder data)
    {
        var backups = data.File(UpgradeBackup.FallbackFolder);
        return Directory.Exists(backups) && Directory.GetFiles(backups).Length > 0
            ? new(
                CheckStatus.Warn,
                $"Secrets: the pre-upgrade backups in {backups} may be readable without the external key",
                "move them out of the data folder, or delete them once you no longer need a rollback"
            )
            : null;
    }

    /// <summary>Returns null if the database cannot be read.</summary>
    private static List<SecretRow>? ReadRows(DataFolder data)
    {
        try
        {
            return DataFiles.Inspect(data, AppDb.Name).Absence is null
                ? DatabaseInspector.Read(data.File(AppDb.Name), SecretRows.ListAll)
                : [];
        }
        catch (DbException)
        {
            return null;
        }
    }

    private static CheckResult? CheckRow(SecretProtector protector, SecretRow row) =>
        protector.IsLost(row.Value)
            ? new(CheckStatus.Warn, $"Secrets: {row.Purpose} is lost", "enter it again in the dashboard")
            : CheckReadable(() => protector.Unprotect(row.Purpose, row.Value));

    private static CheckResult? CheckReadable(Action read)
    {
        try
        {
            read();
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return new(CheckStatus.Fail, $"Secrets: {e.Message}", "see docs/guide/data.md");
        }
    }
}
