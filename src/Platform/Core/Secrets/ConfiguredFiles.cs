namespace Jarvis.Platform.Core;

/// <summary>The existing files that a setting names. They belong to the operator, so Jarvis never encrypts them.</summary>
internal sealed class ConfiguredFiles(IEnumerable<string?> settingValues)
{
    private readonly Lazy<HashSet<string>> _paths = new(() =>
        settingValues
            .Select(value => value?.Trim())
            .Where(File.Exists)
            .Select(file => SecretFileScanner.ResolveLinks(file!))
            .ToHashSet(StringComparer.Ordinal)
    );

    public bool Contains(string path) => _paths.Value.Contains(SecretFileScanner.ResolveLinks(path));
}
