using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Caching.Memory;

namespace Jarvis.Server.Voice;

/// <summary>Caches synthesized sentences in memory and on disk, so that repeats are instant and free.</summary>
internal sealed class PhraseCache(DataFolder data, TimeProvider time) : IAsyncDisposable
{
    /// <summary>Longer texts are rarely repeated.</summary>
    private const int MaxTextLength = 200;
    private const int MaxFiles = 500;

    /// <summary>About 200 sentences.</summary>
    private const int MaxMemoryBytes = 16 * 1024 * 1024;

    [Limit("Retention of synthesized speech")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(7);
    private readonly MemoryCache _memory = new(new MemoryCacheOptions { SizeLimit = MaxMemoryBytes });
    private readonly Lock _lock = new();
    private readonly DataFolder _folder = new(data.File("phrases"));
    private Task _pendingWrites = Task.CompletedTask;

    public async IAsyncEnumerable<PcmAudio> GetOrSynthesizeAsync(
        ITextToSpeech engine,
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var key = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(FormattableString.Invariant($"{engine.Name}\n{speed}\n{text}")))
        );
        var file = _folder.File($"{key}.wav");
        if (!_memory.TryGetValue(key, out PcmAudio? cached) && await ReadAsync(file, cancellationToken) is { } fromDisk)
        {
            CacheInMemory(key, cached = fromDisk);
        }

        if (cached is not null)
        {
            yield return cached;
            yield break;
        }

        List<PcmAudio> chunks = [];
        await foreach (var chunk in engine.SynthesizeAsync(text, speed, cancellationToken))
        {
            chunks.Add(chunk);
            yield return chunk;
        }

        if (text.Length > MaxTextLength)
        {
            yield break;
        }

        var audio = PcmAudio.Concat(chunks);
        CacheInMemory(key, audio);
        var now = time.GetUtcNow();
        // Write in the background, so that playback does not wait for the disk.
        lock (_lock)
        {
            _pendingWrites = _pendingWrites.ContinueWith(_ => SaveToDisk(file, audio, now), TaskScheduler.Default);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _pendingWrites;
        _memory.Dispose();
    }

    private void CacheInMemory(string key, PcmAudio audio) =>
        _memory.Set(
            key,
            audio,
            new MemoryCacheEntryOptions
            {
                Size = audio.Samples.Length * sizeof(short),
                AbsoluteExpirationRelativeToNow = Retention,
            }
        );

    private async Task<PcmAudio?> ReadAsync(string file, CancellationToken cancellationToken)
    {
        try
        {
            return File.Exists(file) && !IsExpired(new(file))
                ? PcmAudio.FromWav(await File.ReadAllBytesAsync(file, cancellationToken))
                : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return null;
        }
    }

    private void SaveToDisk(string file, PcmAudio audio, DateTimeOffset createdAt)
    {
        try
        {
            _folder.EnsureExists();
            var tempFile = $"{file}.{Guid.NewGuid():N}.new";
            File.WriteAllBytes(tempFile, audio.ToWav());
            File.SetLastWriteTimeUtc(tempFile, createdAt.UtcDateTime);
            File.Move(tempFile, file, overwrite: true);
            foreach (
                var (index, entry) in new DirectoryInfo(_folder.Path)
                    .GetFiles()
                    .OrderByDescending(f => f.LastWriteTimeUtc)
                    .Index()
            )
            {
                if (index >= MaxFiles || IsExpired(entry))
                {
                    entry.Delete();
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort. The sentence is synthesized again next time.
        }
    }

    private bool IsExpired(FileInfo file) => time.GetUtcNow().UtcDateTime - file.LastWriteTimeUtc > Retention;
}

/// <summary>Adds caching to a text-to-speech engine.</summary>
internal sealed class CachingTextToSpeech(ITextToSpeech engine, PhraseCache cache) : ITextToSpeech
{
    public string Name => engine.Name;

    public IAsyncEnumerable<PcmAudio> SynthesizeAsync(string text, double speed, CancellationToken cancellationToken) =>
        cache.GetOrSynthesizeAsync(engine, text, speed, cancellationToken);
}
