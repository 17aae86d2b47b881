using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>
/// Stores secrets that belong to no document, such as SSH keys: one encrypted file each in a subfolder of the data folder,
/// readable only by the owner.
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
            foreach (var tempFile in Directory.GetFiles(Folder.File(subfolder), $"{key}.{extension}.*.new"))
            {
                File.Delete(tempFile);
            }
        }
    }
}
