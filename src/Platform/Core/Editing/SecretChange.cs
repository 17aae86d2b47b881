namespace Jarvis.Platform.Core;

/// <summary>
/// Changes secret files together with their settings in the database: set the secrets, save the settings, then commit.
/// Without a commit, the previous secrets are restored. No backup of the data folder starts until this is disposed.
/// </summary>
internal sealed class SecretChange : IDisposable
{
    private readonly SecretFiles _files;
    private readonly IDisposable? _folderLock;
    private readonly List<(string File, string? PreviousCopy)> _written = [];
    private readonly List<string> _deletedKeys = [];
    private bool _isCommitted;

    private SecretChange(SecretFiles files, IDisposable? folderLock) => (_files, _folderLock) = (files, folderLock);

    /// <summary>Cannot be cancelled: from here on, a change is finished even if its request is aborted.</summary>
    /// <exception cref="IOException">The data folder cannot be locked.</exception>
    public static async Task<SecretChange> BeginAsync(SecretFiles files) =>
        new(files, await files.Folder.LockForChangeAsync(CancellationToken.None));

    /// <summary>Writes a secret now. A null or empty one is deleted instead.</summary>
    /// <exception cref="IOException">The file cannot be written, and is unchanged.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written, and is unchanged.</exception>
    public void Set(string key, string? secret)
    {
        if (string.IsNullOrEmpty(secret))
        {
            Delete(key);
            return;
        }

        // Copy the old secret now, because the disk may be full later. Restoring it is a rename, which needs no space.
        var file = _files.GetPath(key);
        var previousCopy = File.Exists(file) ? $"{file}.{Guid.NewGuid():N}.new" : null;
        try
        {
            if (previousCopy is not null)
            {
                File.Copy(file, previousCopy);
            }

            _files.Write(key, secret);
            _written.Add((file, previousCopy));
        }
        catch when (previousCopy is not null)
        {
            File.Delete(previousCopy);
            throw;
        }
    }

    /// <summary>Deletes a secret when the change is committed.</summary>
    public void Delete(string key) => _deletedKeys.Add(key);

    public void Commit()
    {
        _isCommitted = true;
        foreach (var previousCopy in _written.Select(written => written.PreviousCopy).OfType<string>())
        {
            File.Delete(previousCopy);
        }

        _deletedKeys.ForEach(_files.Remove);
    }

    public void Dispose()
    {
        try
        {
            if (!_isCommitted)
            {
                RollBack();
            }
        }
        finally
        {
            _folderLock?.Dispose();
        }
    }

    private void RollBack()
    {
        foreach (var (file, previousCopy) in _written)
        {
            if (previousCopy is null)
            {
                File.Delete(file);
            }
            else
            {
                File.Move(previousCopy, file, overwrite: true);
            }
        }
    }
}
