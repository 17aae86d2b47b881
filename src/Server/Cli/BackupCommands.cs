using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis backup</c> and <c>jarvis restore</c>.</summary>
internal static class BackupCommands
{
    private const string PassphraseFlag = "--passphrase-file";
    private const string RecoveryKeyFlag = "--recovery-key-file";

    [Limit("Minimum characters in the passphrase of an encrypted backup")]
    private const int MinPassphraseLength = 12;

    [Limit("Maximum characters in the passphrase of an encrypted backup")]
    private const int MaxPassphraseLength = 1024;

    public static async Task<int> BackupAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var settings = HostingSetup.CreateBuilder(args.Settings);
        var configuration = settings.Configuration;
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        var output = args.Console.Output;
        try
        {
            var keep = ReadKeepOption(args);
            var copies = new ConfigurationCopies(configuration, settings.GetLoadedConfiguration());
            var (includedFiles, omittedFiles) = copies.Find(PasswordFileCheck.GetPath(configuration), data);
            var backup = new DataFolderBackup(data, TimeProvider.System)
            {
                Passphrase = await ReadNewPassphraseAsync(args, cancellationToken),
                Protector = SecretsSetup.CreateProtector(configuration),
                ConfigurationFiles = includedFiles,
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
                manifest.RecoveryKeyId is { } recoveryKeyId
                    ? $"Its secrets are encrypted with the recovery key (ID {recoveryKeyId}). Store that key apart from "
                        + $"this machine and its backups. It is under Settings → Recovery key, and in {data.File(RecoveryKey.FileName)}."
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

            foreach (var externalFile in omittedFiles)
            {
                await output.WriteLineAsync($"Not included (outside the data folder): {externalFile}");
            }

            if (keep is not null && losses.Count == 0)
            {
                foreach (var expired in OwnBackupRetention.FindExpired(file, keep.Value))
                {
                    File.Delete(expired);
                    await output.WriteLineAsync($"Deleted the old backup {expired}.");
                }
            }

            if (keep is not null)
            {
                await ConvertPlainBackupsAsync(args, data, Path.GetDirectoryName(file)!, cancellationToken);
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
            var revocations = new RevocationCarryOver(data, configuration);
            var restore = new DataFolderRestore(data, CommandSettings.GetSchemas(), TimeProvider.System)
            {
                GetPassphrase = token => ReadRestorePassphraseAsync(args, token),
                GetRecoveryKey = (backup, token) => ReadRecoveryKeyAsync(args, backup, token),
                BeforeReplace = revocations.Apply,
            };
            var (manifest, previousDataFolder) = await restore.RunAsync(
                args.Positionals[0],
                args.Flags.ContainsKey("--replace"),
                cancellationToken
            );
            await args.Console.Output.WriteLineAsync(
                $"Restored {data.Path} from the backup of {Timestamps.FormatExact(manifest.CreatedAt)}: "
                    + $"{Plural.Format(manifest.Files.Count, "file")}, archived by version {manifest.Product}."
            );
            if (previousDataFolder is not null)
            {
                await args.Console.Output.WriteLineAsync($"Moved the previous data to {previousDataFolder}.");
            }

            await revocations.ReportAsync(args.Console.Output, args.Console.Error);
            if (manifest.RecoveryKeyId is { } missingKeyId)
            {
                await args.Console.Error.WriteLineAsync(DescribeMissingKey(missingKeyId, manifest, data));
            }

            if (ConfigurationCopies.Reconcile(data) is { Count: > 0 } commands)
            {
                await args.Console.Output.WriteLineAsync(
                    "The backup's configuration files differ from those of this machine. To use them, run as root:\n"
                        + string.Concat(commands.Select(command => $"  {command}\n"))
                        + $"Then delete {data.File(BackupContents.ConfigurationFolder)}."
                );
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
                        : $"The restored files belong to the owner of the folder, user ID {owner.User}."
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

    private static async Task ConvertPlainBackupsAsync(
        ParsedArguments args,
        DataFolder data,
        string directory,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var (archive, error) in await new PlainBackupConverter(data).ConvertAsync(directory, cancellationToken)
        )
        {
            if (error is null)
            {
                await args.Console.Output.WriteLineAsync($"Encrypted the secrets in the earlier backup {archive}.");
            }
            else
            {
                await args.Console.Error.WriteLineAsync($"warning: cannot encrypt the secrets in {archive}: {error}");
            }
        }
    }

    private static string DescribeMissingKey(string id, BackupManifest manifest, DataFolder data)
    {
        var warning =
            $"warning: without the recovery key (ID {id}), the secret files were left out. "
            + $"If you have the key, restore again with --replace and {RecoveryKeyFlag}.";
        // With an external key, the keyring is encrypted and was restored.
        var hasLostKeyring =
            manifest.ExternalKeyId is null && new SecretProtector(data.Path).FindKeyringProblem() is not null;
        return hasLostKeyring
            ? $"{warning} Otherwise run 'jarvis accept-loss {Keyring.FileName}' to keep the accounts, settings and history."
            : warning;
    }

    /// <returns>Null if the user has no key.</returns>
    private static async Task<RecoveryKey?> ReadRecoveryKeyAsync(
        ParsedArguments args,
        BackupManifest manifest,
        CancellationToken cancellationToken
    )
    {
        var id = manifest.RecoveryKeyId!;
        var hasFile = args.Flags.TryGetValue(RecoveryKeyFlag, out var file);
        if (file is "")
        {
            throw new BackupException($"{RecoveryKeyFlag} needs a file name.");
        }

        var text = hasFile ? TextFile.Read(file!) : await AskForRecoveryKeyAsync(args, id, cancellationToken);

        // A script that offers no key must not report success for a server that cannot start.
        if (text is null && manifest.ExternalKeyId is null)
        {
            throw new BackupException(
                $"this backup needs the recovery key with the ID {id}. Provide it with {RecoveryKeyFlag}. "
                    + "If it is lost, run the command on a terminal, or with an empty line as its input."
            );
        }

        if (!hasFile && string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        return RecoveryKey.Parse(text ?? "")
            ?? throw new BackupException("this is not a recovery key, which has 8 groups of 4 letters and digits.");
    }

    /// <returns>Null if there is no input.</returns>
    private static async Task<string?> AskForRecoveryKeyAsync(
        ParsedArguments args,
        string id,
        CancellationToken cancellationToken
    )
    {
        if (IsStandardInput(args))
        {
            return null;
        }

        var prompt = $"Recovery key with the ID {id} (press Enter if it is lost): ";
        return args.Console.Input() is { } input
            ? await input.ReadLineAsync(cancellationToken)
            : await SecretPrompt.ReadAsync(args, RecoveryKeyFlag, prompt, null, cancellationToken);
    }

    private static bool IsStandardInput(ParsedArguments args) =>
        args.Positionals[0] is "/dev/stdin" or "/dev/fd/0" or "/proc/self/fd/0";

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
        if (IsStandardInput(args) && !args.Flags.ContainsKey(PassphraseFlag))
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
}
