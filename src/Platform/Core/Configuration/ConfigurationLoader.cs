using System.Collections;

namespace Jarvis.Platform.Core;

/// <summary>The result of reading every configuration source.</summary>
/// <param name="Values">The merged and normalized settings.</param>
/// <param name="Files">The files that were read, in order.</param>
/// <param name="Declared">The settings from files and flags, as written.</param>
/// <param name="Variables">The names of all environment variables.</param>
internal sealed record LoadedConfiguration(
    IReadOnlyDictionary<string, string?> Values,
    IReadOnlyList<string> Files,
    IReadOnlyList<Setting> Declared,
    IReadOnlyList<string> Variables
);

/// <summary>Warnings about the settings that the server was started with.</summary>
internal sealed record SettingsWarnings(IReadOnlyList<string> Messages);

/// <summary>Reads the configuration: files, then the environment, then the command line.</summary>
internal sealed class ConfigurationLoader(string programFolder, IReadOnlyDictionary<string, string> environment)
{
    internal const string FileVariable = "JARVIS_CONFIG";
    internal const string VariablePrefix = "Jarvis__";

    /// <summary>Set by a checkout's <c>jarvis</c> script to its own folder.</summary>
    internal const string LauncherVariable = "JARVIS_LAUNCHER_DIR";

    private const string FileFlag = "config";
    private const string PackageFolder = "/usr/lib/jarvis/";
    private const string PackageFile = "/etc/jarvis/jarvis.json";
    private const string PackageDataFolder = "/var/lib/jarvis/data";

    private bool IsPackage => $"{programFolder}/".StartsWith(PackageFolder, StringComparison.Ordinal);

    public static ConfigurationLoader ForThisProcess() =>
        new(
            AppContext.BaseDirectory,
            Environment
                .GetEnvironmentVariables()
                .Cast<DictionaryEntry>()
                .ToDictionary(entry => (string)entry.Key, entry => entry.Value as string ?? "")
        );

    /// <summary>Returns the key that a <c>Jarvis__</c> variable sets, or null for any other variable.</summary>
    public static string? KeyOfVariable(string name)
    {
        var key = name.Replace("__", ":", StringComparison.Ordinal);
        return key.StartsWith("Jarvis:", StringComparison.OrdinalIgnoreCase) ? key["Jarvis:".Length..] : null;
    }

    /// <exception cref="ConfigurationException">A file is invalid or unreadable, or a named file is missing.</exception>
    public LoadedConfiguration Load(string[] args, string environmentName)
    {
        var flags = ReadFlags(args);
        var namedFile = flags.Find(IsFileFlag)?.Value;
        flags.RemoveAll(IsFileFlag);

        var catalog = new SettingsCatalog(SettingsClass.Discover(ServerAssemblies.All));
        var merger = new SettingsMerger(catalog);
        // An installation that relies on the general default, ./data, keeps its data.
        if (IsPackage && !File.Exists("data/jarvis.db"))
        {
            merger.Add([new("Data:Folder", PackageDataFolder, "the package's default")]);
        }

        var files = new List<string>();
        var declared = new List<Setting>();
        foreach (var (path, namedBy) in FindFiles(namedFile, environmentName))
        {
            if (ConfigurationFile.Read(path) is { } content)
            {
                // An empty list of entries, such as "Clusters": [], is read as an empty value.
                var settings = content.Where(s => s.Value.Length > 0 || !catalog.IsParent(s.Key)).ToList();
                files.Add(path);
                declared.AddRange(settings);
                merger.Add(settings);
            }
            else if (namedBy is not null)
            {
                throw new ConfigurationException($"{path} does not exist (named by {namedBy}).");
            }
        }

        var unprefixed = new List<Setting>();
        var prefixed = new List<Setting>();
        foreach (var (name, value) in environment)
        {
            if (KeyOfVariable(name) is { } key)
            {
                prefixed.Add(new(key, value, name));
            }
            else
            {
                unprefixed.Add(new(name.Replace("__", ":", StringComparison.Ordinal), value, name));
            }
        }

        merger.Add(unprefixed);
        merger.Add(prefixed);
        merger.Add(flags);
        declared.AddRange(flags);
        return new(merger.Build(), files, declared, [.. environment.Keys]);
    }

    /// <summary>The files to read, in order. A file is optional unless a flag or variable named it.</summary>
    internal List<(string Path, string? NamedBy)> FindFiles(string? namedFile, string environmentName)
    {
        List<(string Path, string? NamedBy)> files =
        [
            (Path.Combine(programFolder, "appsettings.json"), null),
            (Path.Combine(programFolder, $"appsettings.{environmentName}.json"), null),
        ];
        if (Variable(LauncherVariable) is { } launcherFolder)
        {
            files.Add((Path.Combine(launcherFolder, "appsettings.json"), null));
        }

        if (namedFile is not null)
        {
            var path = SettingValues.Clean(namedFile);
            if (path.Length == 0)
            {
                throw new ConfigurationException("--config needs the name of a file.");
            }

            files.Add((Path.GetFullPath(path), "--config"));
        }
        else if (Variable(FileVariable) is { } fromVariable)
        {
            files.Add((Path.GetFullPath(fromVariable), FileVariable));
        }
        else if (IsPackage)
        {
            files.Add((PackageFile, null));
        }

        return files;
    }

    private string? Variable(string name)
    {
        var value = environment.FirstOrDefault(v => v.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
        return SettingValues.Clean(value ?? "") is { Length: > 0 } text ? text : null;
    }

    private static bool IsFileFlag(Setting flag) => flag.Key.Equals(FileFlag, StringComparison.OrdinalIgnoreCase);

    private static List<Setting> ReadFlags(string[] args)
    {
        var shorthands = new Dictionary<string, string>
        {
            ["--port"] = "Server:Port",
            ["--data"] = "Data:Folder",
            ["--web"] = "Web:Root",
        };
        return
        [
            .. from pair in new ConfigurationBuilder().AddCommandLine(args, shorthands).Build().AsEnumerable()
            where pair.Value is not null
            select new Setting(pair.Key, pair.Value ?? "", "command line"),
        ];
    }
}
