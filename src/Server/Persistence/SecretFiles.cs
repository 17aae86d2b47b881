namespace Jarvis.Server.Persistence;

/// <summary>Secrets that people gave on the screen: a file each in a folder of the data folder, for the owner alone.</summary>
internal abstract class SecretFiles(DataFolder folder, string place, string ending)
{
    public string PathOf(string key) => Path.Combine(folder.File(place), $"{key}.{ending}");

    /// <summary>Writes the file whole or not at all, over the one before.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">It cannot be written.</exception>
    public void Write(string key, string secret)
    {
        var file = PathOf(key);
        folder.Ensure();
        new DataFolder(folder.File(place)).Ensure();
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        var temporary = $"{file}.{Guid.NewGuid():N}.new";
        try
        {
            using (var stream = new FileStream(temporary, options))
            {
                stream.Write(System.Text.Encoding.UTF8.GetBytes(secret));
                stream.Flush(flushToDisk: true);
            }

            File.Move(temporary, file, overwrite: true);
        }
        catch
        {
            File.Delete(temporary);
            throw;
        }
    }

    /// <summary>Writes the file over the one before, which comes back when the result is disposed without being kept.</summary>
    /// <exception cref="IOException">It cannot be written; nothing changed.</exception>
    /// <exception cref="UnauthorizedAccessException">It cannot be written; nothing changed.</exception>
    public SecretSwap Replace(string key, string secret)
    {
        var file = PathOf(key);
        // A copy now, for a disk that is full by then has no room for it; to put it back takes none.
        var swap = new SecretSwap(file, File.Exists(file) ? $"{file}.{Guid.NewGuid():N}.new" : null);
        try
        {
            if (swap.Before is { } before)
            {
                File.Copy(file, before);
            }

            Write(key, secret);
            return swap;
        }
        catch
        {
            swap.Keep();
            throw;
        }
    }

    public void Remove(string key)
    {
        File.Delete(PathOf(key));
        Sweep($"{key}.{ending}.*.new");
    }

    /// <summary>Deletes what a change left behind that was killed; only for the server that has the folder to itself, and before it
    /// changes anything.</summary>
    /// <exception cref="IOException">It cannot be deleted.</exception>
    /// <exception cref="UnauthorizedAccessException">It cannot be deleted.</exception>
    public void Sweep() => Sweep($"*.{ending}.*.new");

    private void Sweep(string pattern)
    {
        if (!Directory.Exists(folder.File(place)))
        {
            return;
        }

        foreach (var file in Directory.EnumerateFiles(folder.File(place), pattern))
        {
            File.Delete(file);
        }
    }
}

/// <summary>A secret in the place of another, until what goes with it is stored too.</summary>
internal sealed class SecretSwap(string file, string? before) : IDisposable
{
    private bool _settled;

    /// <summary>Where the one before lies; null when there was none.</summary>
    public string? Before => before;

    public void Keep()
    {
        _settled = true;
        if (before is not null)
        {
            File.Delete(before);
        }
    }

    public void Dispose()
    {
        if (_settled)
        {
            return;
        }

        _settled = true;
        if (before is null)
        {
            File.Delete(file);
        }
        else
        {
            File.Move(before, file, overwrite: true);
        }
    }
}
