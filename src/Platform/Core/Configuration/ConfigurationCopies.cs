namespace Jarvis.Platform.Core;

/// <summary>The files outside the data folder that a new machine needs to start with the same configuration.</summary>
internal sealed class ConfigurationCopies(IConfiguration configuration, LoadedConfiguration? loaded = null)
{
    /// <returns>The files to back up, and descriptions of the configured files that are left out.</returns>
    public (List<string> Included, List<string> Omitted) Find(string? passwordFile, DataFolder data)
    {
        var catalog = new SettingsCatalog(SettingsClass.Discover(ServerAssemblies.All));
        var settingsFiles = (loaded?.Files ?? [])
            .Where(file => !file.StartsWith(AppContext.BaseDirectory, StringComparison.Ordinal))
            .Select(file => (Key: "configuration file", File: (string?)file));
        var namedFiles = configuration
            .AsEnumerable()
            .Where(setting => catalog.Find(setting.Key) is { } known && NamesFileToCopy(known))
            .Select(setting => (setting.Key, File: setting.Value))
            .Append((Key: "Auth:AdminPasswordFile", File: passwordFile));
        var external = (
            from entry in settingsFiles.Concat(namedFiles).Distinct()
            where !string.IsNullOrEmpty(entry.File)
            let path = Path.GetFullPath(entry.File)
            where !path.StartsWith(data.Path + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            select (entry.Key, Path: path, IsIncluded: TryRead(path) is not null)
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

    // An external key stays apart from the backups, because the recovery key is in the data folder.
    private static bool NamesFileToCopy(KnownSetting setting) =>
        setting.Pattern.EndsWith("File", StringComparison.Ordinal)
        && setting.Property.DeclaringType != typeof(SecretsOptions);

    private static byte[]? TryRead(string file)
    {
        try
        {
            // Pipes and devices have no length, and reading one could block.
            var target = File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? file;
            return new FileInfo(target).Length > 0 ? TextFile.ReadBytes(file) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
