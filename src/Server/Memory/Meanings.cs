using System.Text.Json;
using Jarvis.Server.Persistence;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Memory;

/// <summary>Measures what texts mean, where the weights for it are installed; they are looked for at the first use.</summary>
internal sealed partial class Meanings : IDisposable
{
    private readonly Lazy<SentenceEncoder?> _encoder;
    private readonly Lazy<PieceMeanings> _pieces;
    private readonly string _folder;
    private readonly string _cache;
    private readonly ILogger<Meanings> _log;
    private volatile bool _withoutPieces;

    public Meanings(IOptions<MemoryOptions> options, DataFolder data, ILogger<Meanings> log)
    {
        _folder = Path.GetFullPath(
            options.Value.ModelFolder is { Length: > 0 } folder
                ? folder
                : Path.Combine(AppContext.BaseDirectory, "models")
        );
        (_log, _encoder) = (log, new(Open));
        _cache = data.File(PieceMeanings.Name);
        _pieces = new(() => new(_encoder.Value!, _cache));
    }

    /// <summary>Whether there is what it takes; tells it without loading anything.</summary>
    public bool Installed =>
        _encoder.IsValueCreated ? _encoder.Value is not null : File.Exists(Path.Combine(_folder, "model.json"));

    /// <summary>Whether <see cref="Prepare"/> was begun, also before this start.</summary>
    public bool WasPrepared => File.Exists(_cache);

    /// <summary>Null where the weights are not installed.</summary>
    public float[]? Of(string text) => _encoder.Value?.Encode(text);

    /// <summary>Much the same from the words that say something, in next to no time; null where that cannot be had.</summary>
    public float[]? Near(IEnumerable<string> words)
    {
        float[]? meaning = null;
        WithPieces(pieces => meaning = pieces.Of(words));
        return meaning;
    }

    /// <summary>Makes what <see cref="Near"/> needs, which takes half a minute; what an earlier start made is checked in a second or two.</summary>
    public void Prepare(CancellationToken cancellationToken) =>
        WithPieces(pieces => pieces.Complete(_encoder.Value!.Pieces.Ids, cancellationToken));

    public void Dispose()
    {
        if (_pieces.IsValueCreated)
        {
            _pieces.Value.Dispose();
        }

        if (_encoder is { IsValueCreated: true, Value: { } encoder })
        {
            encoder.Dispose();
        }
    }

    private void WithPieces(Action<PieceMeanings> use)
    {
        try
        {
            if (!_withoutPieces && _encoder.Value is not null)
            {
                use(_pieces.Value);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _withoutPieces = true;
            LogSlow(PieceMeanings.Name, e.Message);
        }
    }

    private SentenceEncoder? Open()
    {
        try
        {
            return SentenceEncoder.Open(_folder);
        }
        catch (Exception e)
            when (e
                    is IOException
                        or UnauthorizedAccessException
                        or InvalidDataException
                        or JsonException
                        or InvalidOperationException
                        or KeyNotFoundException
            )
        {
            LogMissing(_folder, e.Message);
            return null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Until the next start, answers wait some milliseconds longer for memories: {File} in the data folder cannot be used. {Why}"
    )]
    private partial void LogSlow(string file, string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Memories are found by their words alone: {Folder} (Memory:ModelFolder) has no sentence encoder that can be used. {Why}"
    )]
    private partial void LogMissing(string folder, string why);
}
