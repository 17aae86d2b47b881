namespace Jarvis.Maintenance.GuestChanges;

/// <summary>
/// The copies that a restore keeps of files that changed while a script ran, because a user may have edited them. Only root
/// can read a copy, and no service loads it. With each change, <c>guest-apply.sh</c> deletes the copies older than 30 days.
/// </summary>
internal static class ReplacedFileCopies
{
    public const string Folder = "/var/backups";

    /// <summary>Returns the writes of a restore. The copies come first.</summary>
    public static List<FileWrite> AddTo(List<PlannedWrite> restores, string id) =>
        [
            .. from restore in restores
            where restore.NeedsCopy
            let path = GetFolder(id) + restore.Write.RealPath
            select new FileWrite(path, path, Before: null, restore.Write.Before, "600", "root:root"),
            .. restores.Select(restore => restore.Write),
        ];

    /// <summary>Returns a sentence, or null if the restore keeps no copy.</summary>
    public static string? Describe(List<PlannedWrite> restores, string id) =>
        restores.Exists(restore => restore.NeedsCopy)
            ? $"Files that were edited while the change ran are kept for 30 days in {GetFolder(id)}."
            : null;

    private static string GetFolder(string id) => $"{Folder}/jarvis-replaced-{id}";
}
