using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// The list of databases and keys that have been created in a data folder. A file is listed only after it is complete,
/// so an interrupted first start is not mistaken for a loss, and a loss is still detected after any number of restarts.
/// </summary>
internal static class DataInventory
{
    public const string Name = "inventory";

    // Part of the stored format: a file with another first line is not read. The page has moved; this text must stay.
    private const string Header = "# Files that Jarvis has created in this folder. See docs/recovery.md.";
    private const string Footer = "# End";
    private const int MaxLength = 64 * 1024;

    /// <summary>Returns null if the folder has no inventory, or an incomplete one.</summary>
    public static HashSet<string>? Read(DataFolder folder)
    {
        var file = new FileInfo(folder.File(Name));
        if (!file.Exists || file.Length > MaxLength)
        {
            return null;
        }

        var lines = File.ReadAllLines(file.FullName)
            .Select(line => line.Trim())
            .Where(line => line.Length > 0)
            .ToList();
        return lines is [Header, .., Footer]
            ? lines.Where(line => !line.StartsWith('#')).ToHashSet(StringComparer.Ordinal)
            : null;
    }

    public static void Write(DataFolder folder, IEnumerable<string> names)
    {
        string[] lines = [Header, .. names.Order(StringComparer.Ordinal), Footer];
        WriteLines(folder, Name, lines);
    }

    /// <summary>
    /// Derives the list for a folder without an inventory from the order of a first start: safety.key, safety.db,
    /// jarvis.db, then events.db with events.key, and history.db. A later file proves that the earlier ones existed.
    /// </summary>
    public static HashSet<string> Infer(DataFolder folder)
    {
        var expected = DataFiles
            .Databases.Where(name => DataFiles.Inspect(folder, name).Versions.Count > 0)
            .ToHashSet(StringComparer.Ordinal);
        var hasEventsKey = File.Exists(folder.File(DataFiles.EventsKey));
        if (hasEventsKey || expected.Contains(DataFiles.History))
        {
            expected.UnionWith([DataFiles.Events, DataFiles.EventsKey]);
        }

        if (hasEventsKey && File.Exists(folder.File(DataFiles.History)))
        {
            expected.Add(DataFiles.History);
        }

        if (expected.Contains(DataFiles.Events))
        {
            expected.Add(AppDb.Name);
        }

        if (expected.Contains(AppDb.Name))
        {
            expected.UnionWith([DataFiles.Safety, DataFiles.SafetyKey]);
        }

        return expected;
    }

    /// <summary>Replaces a small text file in the data folder atomically.</summary>
    public static void WriteLines(DataFolder folder, string name, IEnumerable<string> lines)
    {
        folder.EnsureExists();
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        var temporary = folder.File($"{name}.new");
        File.Delete(temporary);
        using (var stream = new FileStream(temporary, options))
        {
            stream.Write(Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n"));
            stream.Flush(flushToDisk: true);
        }

        File.Move(temporary, folder.File(name), overwrite: true);
    }
}
