using Microsoft.Extensions.Options;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>Computes text embeddings. The encoder is opened on first use. If its files are missing or damaged, it stays
/// disabled until the next start and memory search falls back to word search.</summary>
internal sealed partial class EmbeddingGenerator : IDisposable
{
    private readonly Lazy<SentenceEncoder?> _encoder;
    private readonly string _folder;
    private readonly ILogger<EmbeddingGenerator> _log;
    private bool _disabled;

    public EmbeddingGenerator(IOptions<MemoryOptions> options, ILogger<EmbeddingGenerator> log)
    {
        _folder = Path.GetFullPath(
            options.Value.ModelFolder is { Length: > 0 } folder
                ? folder
                : Path.Combine(AppContext.BaseDirectory, "models")
        );
        _log = log;
        _encoder = new(Open);
    }

    /// <summary>Whether the encoder is installed and has not failed. Does not open it.</summary>
    public bool IsAvailable =>
        !Volatile.Read(ref _disabled) && (_encoder.IsValueCreated || File.Exists(Path.Combine(_folder, "model.json")));

    /// <summary>Returns the embedding of a text, or null if the encoder is unavailable.</summary>
    public float[]? Generate(string text)
    {
        if (Volatile.Read(ref _disabled))
        {
            return null;
        }

        try
        {
            return _encoder.Value?.Encode(text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The weights are read from disk for every text, so reading can fail long after they were opened.
            Disable(e);
            return null;
        }
    }

    public void Dispose()
    {
        if (_encoder is { IsValueCreated: true, Value: { } encoder })
        {
            encoder.Dispose();
        }
    }

    private SentenceEncoder? Open()
    {
        try
        {
            return SentenceEncoder.Open(_folder);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Malformed model files cause many exception types, and Lazy would rethrow any of them on every search.
            Disable(e);
            return null;
        }
    }

    private void Disable(Exception cause)
    {
        if (!Interlocked.Exchange(ref _disabled, true))
        {
            LogUnavailable(_folder, cause.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot use the sentence encoder in {Folder} (Memory:ModelFolder): "
            + "{Reason} Memory search uses word search only. "
            + "Reinstall Jarvis (in a checkout, run 'npm ci --prefix models') and restart it."
    )]
    private partial void LogUnavailable(string folder, string reason);
}
