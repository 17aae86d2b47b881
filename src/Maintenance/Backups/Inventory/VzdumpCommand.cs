using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Backups;

/// <summary>The vzdump command line, which a backup task logs once its storage is active. It omits the job's ID.</summary>
internal sealed partial record VzdumpCommand(string? Storage, BackupSelection Selection)
{
    private const string Prefix = "INFO: starting new backup job: vzdump";

    /// <summary>Returns null for any other log line.</summary>
    public static VzdumpCommand? Parse(string? line)
    {
        if (line?.StartsWith(Prefix, StringComparison.Ordinal) is not true)
        {
            return null;
        }

        var arguments = line[Prefix.Length..].Split(" --");
        string? Option(string name) =>
            Array
                .Find(arguments, a => a.StartsWith($"{name} ", StringComparison.Ordinal))
                ?[name.Length..].Trim(' ', '\'');

        return new(Option("storage"), new(Option("pool"), arguments[0], Option("all") == "1", Option("exclude")));
    }

    /// <summary>The storage named by an error such as "could not activate storage 'pbs'".</summary>
    public static string? FindStorageInError(string? error) =>
        StorageError().Match(error ?? "") is { Success: true } match ? match.Groups["storage"].Value : null;

    [GeneratedRegex(@"could not (?:activate storage|get storage information for) '(?<storage>[\w.-]{1,100})'")]
    private static partial Regex StorageError();
}
