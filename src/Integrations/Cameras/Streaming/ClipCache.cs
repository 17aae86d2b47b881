namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Caches the latest clips in temporary files. Since 0.15, Frigate streams clips without a content length, but players
/// need range requests.
/// </summary>
internal sealed class ClipCache : IDisposable
{
    private const int MaxClips = 4;
    private const int BufferSize = 81_920;

    /// <summary>Larger clips are passed through without caching.</summary>
    private const long MaxClipBytes = 256 * 1024 * 1024;
    private readonly Lock _gate = new();
    private readonly List<(string Id, FileStream File)> _clips = [];

    /// <summary>Returns null if the clip is not cached.</summary>
    public Stream? Open(string id)
    {
        lock (_gate)
        {
            return _clips.Find(k => k.Id == id).File is { } clip
                ? new FileStream(
                    clip.Name,
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.ReadWrite | FileShare.Delete,
                    BufferSize,
                    useAsync: true
                )
                : null;
        }
    }

    /// <summary>
    /// Reads a clip to its end and caches it. If the clip is too large, writes the part already read to
    /// <paramref name="overflow"/>, leaves the rest unread and returns null.
    /// </summary>
    /// <exception cref="IOException">The clip cannot be read, or the disk is full.</exception>
    public async Task<Stream?> BufferAsync(string id, Stream clip, Stream overflow, CancellationToken cancellationToken)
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
            var buffer = new byte[BufferSize];
            while (file.Length < MaxClipBytes)
            {
                var read = await clip.ReadAsync(buffer, cancellationToken);
                if (read == 0)
                {
                    await file.FlushAsync(cancellationToken);
                    return Add(id, ref file);
                }

                await file.WriteAsync(buffer.AsMemory(0, read), cancellationToken);
            }

            file.Position = 0;
            await file.CopyToAsync(overflow, cancellationToken);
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
            foreach (var (_, file) in _clips)
            {
                file.Dispose();
            }

            _clips.Clear();
        }
    }

    /// <summary>Takes ownership of the file, unless a concurrent request has already cached the clip.</summary>
    private Stream? Add(string id, ref FileStream? file)
    {
        lock (_gate)
        {
            if (Open(id) is { } cached)
            {
                return cached;
            }

            if (_clips.Count == MaxClips)
            {
                _clips[0].File.Dispose();
                _clips.RemoveAt(0);
            }

            _clips.Add((id, file!));
            file = null;
            return Open(id);
        }
    }
}
