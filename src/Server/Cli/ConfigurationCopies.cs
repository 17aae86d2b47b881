using Jarvis.Server.Cli.Diagnostics;
using Jarvis.Server.Clusters;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Hosting;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Persistence.Backups;

namespace Jarvis.Server.Cli;

/// <summary>The files outside the data folder that a new machine needs to reach the clusters of the configuration.</summary>
internal static class ConfigurationCopies
{
    /// <returns>The files to back up, and descriptions of the configured files that are left out.</returns>
    public static (List<string> Included, List<string> Omitted) Find(WebApplicationBuilder settings, DataFolder data)
    {
        var configuration = settings.Configuration;
        var clusters = configuration.GetSection("Clusters").Get<List<ClusterOptions>>() ?? [];
        var settingsFiles = (settings.GetLoadedConfiguration()?.Files ?? []).Where(file =>
            !file.StartsWith(AppContext.BaseDirectory, StringComparison.Ordinal)
        );
        (string Key, string? File, bool IsWanted)[] files =
        [
            .. settingsFiles.Select(file => ("configuration file", (string?)file, true)),
            ("Auth:AdminPasswordFile", PasswordFileCheck.GetPath(configuration), false),
            ("Tls:CertificateFile", configuration["Tls:CertificateFile"], false),
            ("Tls:KeyFile", configuration["Tls:KeyFile"], false),
            .. clusters.Select((cluster, i) => ($"Clusters:{i}:TokenFile", (string?)cluster.TokenFile, true)),
            .. clusters.Select((cluster, i) => ($"Clusters:{i}:CaFile", (string?)cluster.CaFile, true)),
        ];
        var external = (
            from entry in files
            where !string.IsNullOrEmpty(entry.File)
            let path = Path.GetFullPath(entry.File)
            where !path.StartsWith(data.Path + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            select (entry.Key, Path: path, IsIncluded: entry.IsWanted && TryRead(path) is not null)
        ).ToLookup(entry => entry.IsIncluded);
        return (
            [.. external[true].Select(entry => entry.Path).Distinct()],
            [.. external[false].Select(entry => $"{entry.Path} ({entry.Key})")]
        );
    }

    /// <summary>
    /// Deletes the restored copies that match this machine's files, and returns a command that installs each other one.
    /// A restore does not write outside the data folder, because the archive would decide where.
    /// </summary>
    public static List<string> Reconcile(DataFolder data)
    {
        var folder = data.File(BackupContents.ConfigurationFolder);
        if (!Directory.Exists(folder))
        {
            return [];
        }

        var group = FileOwner.Find(data.Path) is { } owner ? $" -g {owner.Group}" : "";
        List<string> commands = [];
        foreach (var copy in Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            var original = copy[folder.Length..];
            if (TryRead(original) is { } content && content.AsSpan().SequenceEqual(File.ReadAllBytes(copy)))
            {
                File.Delete(copy);
            }
            else
            {
                commands.Add($"install -D -m 640{group} {ShellWords.Quote(copy)} {ShellWords.Quote(original)}");
            }
        }

        if (commands.Count == 0)
        {
            Directory.Delete(folder, recursive: true);
        }

        return commands;
    }

    private static byte[]? TryRead(string file)
    {
        try
        {
            return TextFile.ReadBytes(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
