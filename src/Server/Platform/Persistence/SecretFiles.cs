using System.Text;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Platform.Persistence;

/// <summary>
/// Stores secrets that users entered in the dashboard: one encrypted file each in a subfolder of the data folder,
/// readable only by the owner.
/// </summary>
internal abstract class SecretFiles(SecretProtector protector, string subfolder, string extension)
{
    private readonly DataFolder _folder = new(protector.Folder);

    public string GetPath(string key) => Path.Combine(_folder.File(subfolder), $"{key}.{extension}");

    public bool Exists(string key) => File.Exists(GetPath(key));

    /// <summary>Whether the file was moved to the quarantine with a lost key, and has not been written again.</summary>
    public bool IsQuarantined(string key)
    {
        var quarantine = _folder.File(DataFiles.Quarantine);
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
        _folder.EnsureExists();
        protector.WriteFile(GetPath(key), Encoding.UTF8.GetBytes(secret));
    }

    /// <summary>
    /// Replaces the file. The previous secret is restored if the result is disposed without being committed.
    /// </summary>
    /// <exception cref="IOException">The file cannot be written; nothing was changed.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written; nothing was changed.</exception>
    public SecretSwap Replace(string key, string secret)
    {
        var file = GetPath(key);
        // Copy the old secret now, because the disk may be full later. Restoring it is a rename, which needs no space.
        var swap = new SecretSwap(file, File.Exists(file) ? $"{file}.{Guid.NewGuid():N}.new" : null);
        try
        {
            if (swap.PreviousFile is { } previousFile)
            {
                File.Copy(file, previousFile);
            }

            Write(key, secret);
            return swap;
        }
        catch
        {
            swap.Commit();
            throw;
        }
    }

    public void Remove(string key)
    {
        File.Delete(GetPath(key));
        DeleteTempFiles($"{key}.{extension}.*.new");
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
        if (!Directory.Exists(_folder.File(subfolder)))
        {
            return;
        }

        foreach (var file in Directory.EnumerateFiles(_folder.File(subfolder), pattern))
        {
            File.Delete(file);
        }
    }
}

/// <summary>A replaced secret that is rolled back unless it is committed after the related database change.</summary>
internal sealed class SecretSwap(string file, string? previousFile) : IDisposable
{
    private bool _completed;

    /// <summary>The copy of the previous secret; null if there was none.</summary>
    public string? PreviousFile => previousFile;

    public void Commit()
    {
        _completed = true;
        if (previousFile is not null)
        {
            File.Delete(previousFile);
        }
    }

    public void Dispose()
    {
        if (_completed)
        {
            return;
        }

        _completed = true;
        if (previousFile is null)
        {
            File.Delete(file);
        }
        else
        {
            File.Move(previousFile, file, overwrite: true);
        }
    }
}
