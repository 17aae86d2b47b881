using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Server.Persistence;
using Microsoft.Extensions.Caching.Memory;

namespace Jarvis.Server.Voice;

/// <summary>Sentences as they were spoken before: the next time they come at once, and cost nothing.</summary>
internal sealed class PhraseCache(DataFolder data, TimeProvider time) : IAsyncDisposable
{
    /// <summary>What is longer is hardly said twice.</summary>
    private const int LongestText = 200;
    private const int MostFiles = 500;

    /// <summary>About 200 sentences.</summary>
    private const int MostBytes = 16 * 1024 * 1024;
    private static readonly TimeSpan Kept = TimeSpan.FromDays(7);
    private readonly MemoryCache _near = new(new MemoryCacheOptions { SizeLimit = MostBytes });
    private readonly Lock _lock = new();
    private readonly DataFolder _folder = new(data.File("phrases"));
    private Task _keeping = Task.CompletedTask;

    public async IAsyncEnumerable<Sound> SayAsync(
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
        if (!_near.TryGetValue(key, out Sound? known) && await ReadAsync(file, cancellationToken) is { } kept)
        {
            KeepNear(key, known = kept);
        }

        if (known is not null)
        {
            yield return known;
            yield break;
        }

        List<Sound> parts = [];
        await foreach (var part in engine.SayAsync(text, speed, cancellationToken))
        {
            parts.Add(part);
            yield return part;
        }

        if (text.Length > LongestText)
        {
            yield break;
        }

        var sound = Sound.Of(parts);
        KeepNear(key, sound);
        var now = time.GetUtcNow();
        // Nobody waits for a disk to hear it.
        lock (_lock)
        {
            _keeping = _keeping.ContinueWith(_ => Keep(file, sound, now), TaskScheduler.Default);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _keeping;
        _near.Dispose();
    }

    private void KeepNear(string key, Sound sound) =>
        _near.Set(
            key,
            sound,
            new MemoryCacheEntryOptions
            {
                Size = sound.Samples.Length * sizeof(short),
                AbsoluteExpirationRelativeToNow = Kept,
            }
        );

    private async Task<Sound?> ReadAsync(string file, CancellationToken cancellationToken)
    {
        try
        {
            return File.Exists(file) && !IsOld(new(file))
                ? Sound.Read(await File.ReadAllBytesAsync(file, cancellationToken))
                : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return null;
        }
    }

    private void Keep(string file, Sound sound, DateTimeOffset said)
    {
        try
        {
            _folder.Ensure();
            var draft = $"{file}.{Guid.NewGuid():N}.new";
            File.WriteAllBytes(draft, sound.ToWav());
            File.SetLastWriteTimeUtc(draft, said.UtcDateTime);
            File.Move(draft, file, overwrite: true);
            foreach (
                var (at, old) in new DirectoryInfo(_folder.Path)
                    .GetFiles()
                    .OrderByDescending(f => f.LastWriteTimeUtc)
                    .Index()
            )
            {
                if (at >= MostFiles || IsOld(old))
                {
                    old.Delete();
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // It is spoken all the same, and made anew the next time.
        }
    }

    private bool IsOld(FileInfo file) => time.GetUtcNow().UtcDateTime - file.LastWriteTimeUtc > Kept;
}

/// <summary>One that speaks, and need not say again what was said before.</summary>
internal sealed class Remembering(ITextToSpeech engine, PhraseCache cache) : ITextToSpeech
{
    public string Name => engine.Name;

    public IAsyncEnumerable<Sound> SayAsync(string text, double speed, CancellationToken cancellationToken) =>
        cache.SayAsync(engine, text, speed, cancellationToken);
}
