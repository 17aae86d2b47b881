using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// Stores secrets that users entered in the dashboard: one encrypted file each in a subfolder of the data folder,
/// readable only by the owner. Use <see cref="SecretChange"/> to change one together with the database.
/// </summary>
internal abstract class SecretFiles(SecretProtector protector, string subfolder, string extension)
{
    public DataFolder Folder { get; } = new(protector.Folder);

    public string GetPath(string key) => Path.Combine(Folder.File(subfolder), $"{key}.{extension}");

    public bool Exists(string key) => File.Exists(GetPath(key));

    /// <summary>Whether the file was moved to the quarantine with a lost key, and has not been written again.</summary>
    public bool IsQuarantined(string key)
    {
        var quarantine = Folder.File(DataFiles.Quarantine);
        return !Exists(key)
            && Directory.Exists(quarantine)
            && Directory
                .EnumerateDirectories(quarantine)
                .Any(folder => File.Exists(Path.Combine(folder, subfolder, $"{key}.{extension}")));
    }

    /// <exception cref="IOException">The file is missing, or cannot be read or decrypted.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    public string Read(string key) => protector.ReadText(GetPath(key));

    /// <summary>Writes or replaces the file atomically.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written.</exception>
    public void Write(string key, string secret)
    {
        Folder.EnsureExists();
        protector.WriteFile(GetPath(key), Encoding.UTF8.GetBytes(secret));
    }

    /// <summary>Deletes the file if it exists.</summary>
    public void Remove(string key)
    {
        if (Directory.Exists(Folder.File(subfolder)))
        {
            File.Delete(GetPath(key));
            DeleteTempFiles($"{key}.{extension}.*.new");
        }
    }

    /// <summary>
    /// Deletes temporary files left by an interrupted change. Call this only while holding the folder lock, before any
    /// change.
    /// </summary>
    /// <exception cref="IOException">A file cannot be deleted.</exception>
    /// <exception cref="UnauthorizedAccessException">A file cannot be deleted.</exception>
    public void DeleteTempFiles() => DeleteTempFiles($"*.{extension}.*.new");

    private void DeleteTempFiles(string pattern)
    {
        if (!Directory.Exists(Folder.File(subfolder)))
        {
            return;
        }

        foreach (var file in Directory.EnumerateFiles(Folder.File(subfolder), pattern))
        {
            File.Delete(file);
        }
    }
}
