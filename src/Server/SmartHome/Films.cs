namespace Jarvis.Server.SmartHome;

/// <summary>Frigate sends films as it makes them from 0.15 on, without a length, and players want parts: the last ones lie in files meanwhile.</summary>
internal sealed class Films : IDisposable
{
    private const int Most = 4;
    private const int Piece = 81_920;

    /// <summary>What is longer is only passed on.</summary>
    private const long Longest = 256 * 1024 * 1024;
    private readonly Lock _gate = new();
    private readonly List<(string Id, FileStream File)> _kept = [];

    /// <summary>Null when it does not lie here.</summary>
    public Stream? Open(string id)
    {
        lock (_gate)
        {
            return _kept.Find(k => k.Id == id).File is { } film
                ? new FileStream(
                    film.Name,
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.ReadWrite | FileShare.Delete,
                    Piece,
                    useAsync: true
                )
                : null;
        }
    }

    /// <summary>Reads a film to its end. It lies here then, unless it is too long: then what was read goes to <paramref name="to"/>, and the rest is left.</summary>
    /// <exception cref="IOException">It cannot be read, or there is no room for it.</exception>
    public async Task<Stream?> KeepAsync(string id, Stream film, Stream to, CancellationToken cancellationToken)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.ReadWrite,
            Share = FileShare.ReadWrite | FileShare.Delete,
            Options = FileOptions.Asynchronous | FileOptions.DeleteOnClose,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        FileStream? file = new(Path.Combine(Path.GetTempPath(), $"jarvis-{Path.GetRandomFileName()}"), options);
        try
        {
            var piece = new byte[Piece];
            while (file.Length < Longest)
            {
                var read = await film.ReadAsync(piece, cancellationToken);
                if (read == 0)
                {
                    await file.FlushAsync(cancellationToken);
                    return Keep(id, ref file);
                }

                await file.WriteAsync(piece.AsMemory(0, read), cancellationToken);
            }

            file.Position = 0;
            await file.CopyToAsync(to, cancellationToken);
            return null;
        }
        finally
        {
            if (file is not null)
            {
                await file.DisposeAsync();
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var (_, file) in _kept)
            {
                file.Dispose();
            }

            _kept.Clear();
        }
    }

    /// <summary>Takes the file over.</summary>
    private Stream? Keep(string id, ref FileStream? file)
    {
        lock (_gate)
        {
            if (_kept.Count == Most)
            {
                _kept[0].File.Dispose();
                _kept.RemoveAt(0);
            }

            _kept.Add((id, file!));
            file = null;
            return Open(id);
        }
    }
}
