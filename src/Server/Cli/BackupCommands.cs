using Jarvis.Server.Cli.Diagnostics;
using Jarvis.Server.Clusters;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis backup</c> and <c>jarvis restore</c>.</summary>
internal static class BackupCommands
{
    public static async Task<int> BackupAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetDataFolder(configuration);
        var output = args.Console.Output;
        try
        {
            var (file, manifest, links) = await new DataFolderBackup(data, TimeProvider.System).CreateAsync(
                args.Positionals[0],
                CliCommands.Version,
                cancellationToken
            );
            await output.WriteLineAsync(
                $"Created {file} with {Plural.Format(manifest.Files.Count, "file")} from {data.Path} ({new FileInfo(file).Length:N0} bytes)."
            );
            await output.WriteLineAsync(
                "The backup contains keys, tokens and password hashes. Protect it like a private key."
            );
            foreach (var lost in DataFiles.FindLosses(data))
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
        var data = CommandSettings.GetDataFolder(CommandSettings.Load(args));
        try
        {
            var (manifest, previousDataFolder) = await new DataFolderRestore(
                data,
                CommandSettings.GetSchemas(),
                TimeProvider.System
            ).RunAsync(args.Positionals[0], args.Flags.ContainsKey("--replace"), cancellationToken);
            await args.Console.Output.WriteLineAsync(
                $"Restored {data.Path} from the backup of {manifest.MadeAt:u}: "
                    + $"{Plural.Format(manifest.Files.Count, "file")}, created by version {manifest.Product}."
            );
            if (previousDataFolder is not null)
            {
                await args.Console.Output.WriteLineAsync($"Moved the previous data to {previousDataFolder}.");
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
