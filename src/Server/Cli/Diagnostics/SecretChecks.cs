using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Persistence.Backups;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Cli.Diagnostics;

/// <summary>Checks that every stored secret file is encrypted and can be decrypted, and where the key is.</summary>
internal static class SecretChecks
{
    private const UnixFileMode OtherAccess = UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    public static IEnumerable<CheckResult> Run(IConfiguration configuration, DataFolder data, bool running)
    {
        var protector = SecretsSetup.CreateProtector(configuration);
        if (protector.FindKeyProblem() is { } problem)
        {
            // Only the service can see its systemd credential.
            yield return running && protector.ExternalKey is null && protector.GetStoredExternalKeyId() is not null
                ? new(
                    CheckStatus.Warn,
                    "Secrets: not checked, because this command does not have the server's external key",
                    "run doctor with the key; see docs/guide/data.md"
                )
                : new(CheckStatus.Fail, $"Secrets: {problem}", "the server does not start without the right key");
            yield break;
        }

        var encrypted = SecretFileScanner.Scan(data.Path).FindAll(file => file.IsEncrypted);
        var errors = encrypted.Select(file => FindError(protector, file)).OfType<string>().ToList();
        foreach (var error in errors)
        {
            yield return new(CheckStatus.Fail, $"Secrets: {error}", "see docs/guide/data.md");
        }

        if (
            SecretMigration.FindPlainText(data, SecretsSetup.GetConfiguredFiles(configuration)) is
            { Count: > 0 } plainText
        )
        {
            yield return new(
                CheckStatus.Warn,
                $"Secrets: not encrypted: {string.Join(", ", plainText.Select(file => file.Name))}",
                "restart the server; if this remains, its log gives the cause"
            );
        }

        if (protector.LoadKeyring() is not { } keyring)
        {
            yield break;
        }

        if (protector.HasNewExternalKey())
        {
            yield return new(
                CheckStatus.Warn,
                $"Secrets: the key from {protector.ExternalKey!.Source} is not in use yet",
                "restart the server"
            );
        }
        else if (errors.Count == 0)
        {
            var location = keyring.ExternalKeyId is { } id
                ? $"with the external key {id}"
                : "with a key in the data folder (docs/guide/data.md shows how to move it out)";
            yield return new(CheckStatus.Ok, $"Secrets: {encrypted.Count} files encrypted {location}");
        }

        if (
            protector.ExternalKey is { } key
            && !OperatingSystem.IsWindows()
            && (File.GetUnixFileMode(key.File) & OtherAccess) != 0
        )
        {
            yield return new(CheckStatus.Warn, $"Secrets: other users can access {key.File}", $"chmod o= {key.File}");
        }

        var backups = data.File(UpgradeBackup.FallbackFolder);
        if (keyring.ExternalKeyId is not null && Directory.Exists(backups) && Directory.GetFiles(backups).Length > 0)
        {
            yield return new(
                CheckStatus.Warn,
                $"Secrets: the pre-upgrade backups in {backups} may be readable without the external key",
                "move them out of the data folder, or delete them once you no longer need a rollback"
            );
        }
    }

    private static string? FindError(SecretProtector protector, SecretFile file)
    {
        try
        {
            _ = protector.ReadFile(file.Path);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e.Message;
        }
    }
}
