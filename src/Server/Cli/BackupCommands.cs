using System.Globalization;
using Jarvis.Server.Cli.Diagnostics;
using Jarvis.Server.Clusters;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Hosting;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Persistence.Backups;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis backup</c> and <c>jarvis restore</c>.</summary>
internal static class BackupCommands
{
    private const string PassphraseFlag = "--passphrase-file";
    private const int MinPassphraseLength = 12;
    private const int MaxPassphraseLength = 1024;

    public static async Task<int> BackupAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        var output = args.Console.Output;
        try
        {
            var keep = ReadKeepOption(args);
            var backup = new DataFolderBackup(data, TimeProvider.System)
            {
                Passphrase = await ReadNewPassphraseAsync(args, cancellationToken),
                Protector = SecretsSetup.CreateProtector(configuration),
            };
            var (file, manifest, links) = await backup.CreateAsync(
                args.Positionals[0],
                ProductVersion.Text,
                cancellationToken
            );
            await output.WriteLineAsync(
                $"Created {file} with {Plural.Format(manifest.Files.Count, "file")} from {data.Path} ({new FileInfo(file).Length:N0} bytes)."
            );
            await output.WriteLineAsync(
                backup.Passphrase is null
                    ? "The backup contains keys, tokens and password hashes. Protect it like a private key."
                    : "The backup is encrypted. It cannot be restored without the passphrase."
            );
            if (manifest.ExternalKeyId is { } keyId)
            {
                await output.WriteLineAsync(
                    $"The secrets in this backup need the external key {keyId}, which is not included. Keep a copy of "
                        + $"the key file, or run 'jarvis backup --encrypt' with that key for a backup that needs only its passphrase."
                );
            }

            var losses = DataFiles.FindLosses(data).ToList();
            foreach (var lost in losses)
            {
                await args.Console.Error.WriteLineAsync(
                    $"warning: this backup is incomplete, so keep the older ones: {lost.Problem}."
                );
            }

            foreach (var link in links)
            {
                await output.WriteLineAsync($"Not included (symbolic link): {link} → {new FileInfo(link).LinkTarget}");
            }

            foreach (var externalFile in FindExternalFiles(configuration, data))
            {
                await output.WriteLineAsync($"Not included (outside the data folder): {externalFile}");
            }

            if (keep is not null && losses.Count == 0)
            {
                foreach (var expired in BackupRetention.FindExpired(file, keep.Value))
                {
                    File.Delete(expired);
                    await output.WriteLineAsync($"Deleted the old backup {expired}.");
                }
            }

            return 0;
        }
        catch (BackupException e)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: backup failed: {e.Message}");
            return CliCommands.Failed;
        }
    }

    public static async Task<int> RestoreAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        try
        {
            var restore = new DataFolderRestore(data, CommandSettings.GetSchemas(), TimeProvider.System)
            {
                GetPassphrase = token => ReadRestorePassphraseAsync(args, token),
            };
            var (manifest, previousDataFolder) = await restore.RunAsync(
                args.Positionals[0],
                args.Flags.ContainsKey("--replace"),
                cancellationToken
            );
            await args.Console.Output.WriteLineAsync(
                $"Restored {data.Path} from the backup of {Timestamps.FormatExact(manifest.CreatedAt)}: "
                    + $"{Plural.Format(manifest.Files.Count, "file")}, created by version {manifest.Product}."
            );
            if (previousDataFolder is not null)
            {
                await args.Console.Output.WriteLineAsync($"Moved the previous data to {previousDataFolder}.");
            }

            if (manifest.ExternalKeyId is not null)
            {
                await args.Console.Output.WriteLineAsync(
                    SecretsSetup.CreateProtector(configuration).FindKeyProblem() is { } problem
                        ? $"warning: the server needs an external key to start with this backup. {problem}"
                        : $"The restored secrets need the external key {manifest.ExternalKeyId}, which is configured."
                );
            }

            if (Environment.IsPrivilegedProcess && FileOwner.Find(data.Path) is { } owner)
            {
                await args.Console.Output.WriteLineAsync(
                    owner.User == 0
                        ? $"warning: the restored files belong to root. If the server runs as another user, run: "
                            + $"chown -R USER: {data.Path}"
                        : $"The restored files belong to user {owner.User}, the owner of the folder."
                );
            }

            return 0;
        }
        catch (BackupException e)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: nothing was restored: {e.Message}");
            return CliCommands.Failed;
        }
    }

    /// <returns>Null if no backup is to be deleted.</returns>
    private static int? ReadKeepOption(ParsedArguments args)
    {
        if (!args.Flags.TryGetValue("--keep", out var text))
        {
            return null;
        }

        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var keep) || keep < 1)
        {
            throw new BackupException($"--keep must be a whole number of at least 1, not '{text}'.");
        }

        var target = args.Positionals[0];
        return Directory.Exists(target) || PathAccess.IsDenied(target)
            ? keep
            : throw new BackupException($"--keep needs an existing folder, and {target} is not one.");
    }

    private static Task<string> ReadRestorePassphraseAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var isStandardInput = args.Positionals[0] is "/dev/stdin" or "/dev/fd/0" or "/proc/self/fd/0";
        if (isStandardInput && !args.Flags.ContainsKey(PassphraseFlag))
        {
            throw new BackupException(
                $"the backup on standard input is encrypted. Provide its passphrase with {PassphraseFlag}."
            );
        }

        return ReadPassphraseAsync(args, confirmPrompt: null, cancellationToken);
    }

    /// <returns>Null if the backup is not to be encrypted.</returns>
    private static async Task<string?> ReadNewPassphraseAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        if (!args.Flags.ContainsKey("--encrypt") && !args.Flags.ContainsKey(PassphraseFlag))
        {
            return null;
        }

        var passphrase = await ReadPassphraseAsync(args, "Confirm passphrase: ", cancellationToken);
        return passphrase.Length is >= MinPassphraseLength and <= MaxPassphraseLength
            ? passphrase
            : throw new BackupException(
                $"the passphrase has {passphrase.Length} characters, but must have {MinPassphraseLength} to "
                    + $"{MaxPassphraseLength}."
            );
    }

    private static async Task<string> ReadPassphraseAsync(
        ParsedArguments args,
        string? confirmPrompt,
        CancellationToken cancellationToken
    )
    {
        if (args.Flags.GetValueOrDefault(PassphraseFlag) is "")
        {
            throw new BackupException($"{PassphraseFlag} needs a file name.");
        }

        // A file cannot hold trailing white space, so a typed passphrase must not depend on it either.
        var passphrase = await SecretPrompt.ReadAsync(
            args,
            PassphraseFlag,
            "Passphrase: ",
            confirmPrompt,
            cancellationToken
        );
        return passphrase?.TrimEnd() switch
        {
            null => throw new BackupException("the passphrases do not match."),
            "" => throw new BackupException(
                $"an encrypted backup needs a passphrase. Type it, or use {PassphraseFlag}."
            ),
            var trimmed => trimmed,
        };
    }

    private static IEnumerable<string> FindExternalFiles(IConfiguration configuration, DataFolder data)
    {
        var clusters = configuration.GetSection("Clusters").Get<List<ClusterOptions>>() ?? [];
        (string Key, string? File)[] configuredFiles =
        [
            ("Auth:AdminPasswordFile", PasswordFileCheck.GetPath(configuration)),
            ("Tls:CertificateFile", configuration["Tls:CertificateFile"]),
            ("Tls:KeyFile", configuration["Tls:KeyFile"]),
            .. clusters.SelectMany(
                (c, i) =>
                    new (string, string?)[]
                    {
                        ($"Clusters:{i}:TokenFile", c.TokenFile),
                        ($"Clusters:{i}:CaFile", c.CaFile),
                    }
            ),
        ];
        return from entry in configuredFiles
            where !string.IsNullOrEmpty(entry.File)
            let path = Path.GetFullPath(entry.File)
            where !path.StartsWith(data.Path + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            select $"{path} ({entry.Key})";
    }
}
